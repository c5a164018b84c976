/// The node as its networks see it: its namespaces, programs and links.
@NullMarked
package belt.overlay.host;

import org.jspecify.annotations.NullMarked;
