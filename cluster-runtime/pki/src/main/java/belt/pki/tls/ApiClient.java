package belt.pki.tls;

import belt.pki.Member;
import belt.pki.Operator;

/// A client of the Docker API over TLS.
public sealed interface ApiClient {
    /// A person or a script with a certificate of the operator CA.
    record OfOperator(Operator operator) implements ApiClient {}

    /// A manager of the cluster that forwards a client's request.
    record OfManager(Member member) implements ApiClient {}
}
