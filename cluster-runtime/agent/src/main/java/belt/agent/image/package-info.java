/// The cluster's own images on one node: kept by digest, passed on to other nodes, and removed when the disk fills.
@NullMarked
package belt.agent.image;

import org.jspecify.annotations.NullMarked;
