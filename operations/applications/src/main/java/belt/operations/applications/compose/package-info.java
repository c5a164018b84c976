/// Compose files: what a stack consists of, read into one long form. Knows no cluster.
@NullMarked
package belt.operations.applications.compose;

import org.jspecify.annotations.NullMarked;
