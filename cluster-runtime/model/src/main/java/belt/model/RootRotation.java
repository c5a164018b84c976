package belt.model;

import belt.core.Secret;

/// The replacement of the cluster's CA while it is in progress: new certificates are signed with the new key, and the
/// present root is trusted until every node has one.
///
/// @param rootCertificate the new CA in PEM
/// @param rootKey its private key in PEM; empty if only an external CA has it
/// @param crossSigned the new CA's key, certified by the present CA, in PEM
public record RootRotation(String rootCertificate, Secret rootKey, String crossSigned) {}
