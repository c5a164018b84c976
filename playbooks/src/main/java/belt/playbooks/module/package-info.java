/// What modules share: each looks at a node and returns a plan.
@NullMarked
package belt.playbooks.module;

import org.jspecify.annotations.NullMarked;
