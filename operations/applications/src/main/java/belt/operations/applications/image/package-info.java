/// Images that the cluster keeps itself: built from a folder, pushed, or pulled once.
@NullMarked
package belt.operations.applications.image;

import org.jspecify.annotations.NullMarked;
