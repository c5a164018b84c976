package belt.pki;

import belt.pki.tls.MemberCheckTest;
import org.junit.jupiter.api.extension.ExtendWith;

/// {@link MemberCheckTest} with BoringSSL's signatures.
@ExtendWith(NativeProvider.class)
class NativeMemberCheckTest extends MemberCheckTest {}
