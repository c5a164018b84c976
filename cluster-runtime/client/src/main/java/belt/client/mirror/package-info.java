/// What a cluster mirrors of its operators' folder.
@NullMarked
package belt.client.mirror;

import org.jspecify.annotations.NullMarked;
