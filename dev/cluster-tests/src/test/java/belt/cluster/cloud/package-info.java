/// Fake clouds whose machines are real hosts, and the networks between them. See docs/design/cloud-bed.md.
@NullMarked
package belt.cluster.cloud;

import org.jspecify.annotations.NullMarked;
