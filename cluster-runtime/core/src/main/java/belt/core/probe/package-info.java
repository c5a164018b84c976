/// The test requests of `belt doctor`, as nodes and the CLI describe them to each other.
@NullMarked
package belt.core.probe;

import org.jspecify.annotations.NullMarked;
