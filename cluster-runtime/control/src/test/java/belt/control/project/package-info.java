/// Tests of previews, and the cluster that they run in.
@NullMarked
package belt.control.project;

import org.jspecify.annotations.NullMarked;
