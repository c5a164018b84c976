package belt.model;

import belt.core.Secret;

/// A CA that an operator gives to the cluster.
///
/// @param certificate its root in PEM; empty if none is given
/// @param key its private key in PEM; empty if an {@link ExternalCa} holds it
public record SigningCa(String certificate, Secret key) {
    public static final SigningCa NONE = new SigningCa("", Secret.of(""));
}
