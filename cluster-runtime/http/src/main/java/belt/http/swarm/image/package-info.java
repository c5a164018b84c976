/// The routes of the images that the cluster keeps itself.
@NullMarked
package belt.http.swarm.image;

import org.jspecify.annotations.NullMarked;
