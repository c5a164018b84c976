/// The names of the images that the cluster keeps itself, for nodes and operators alike.
@NullMarked
package belt.model.image;

import org.jspecify.annotations.NullMarked;
