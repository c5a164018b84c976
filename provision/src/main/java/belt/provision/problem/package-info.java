/// The codes of what fails while a machine becomes a node.
@NullMarked
package belt.provision.problem;

import org.jspecify.annotations.NullMarked;
