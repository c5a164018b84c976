package belt.pki;

import java.util.List;

/// Signs with a CA's key that the cluster does not have. {@link ClusterCa} checks what it returns.
public interface ExternalSigner {
    /// A node's certificate, in PEM.
    ///
    /// @param names DNS names and IP addresses
    String signNode(String requestPem, Member member, List<String> names);

    /// The certificate of another CA, in PEM.
    String signCa(String requestPem);
}
