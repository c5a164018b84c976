/// Validates requests without the cluster's state: pure functions with Swarm's own texts.
@NullMarked
package belt.spec.check;

import org.jspecify.annotations.NullMarked;
