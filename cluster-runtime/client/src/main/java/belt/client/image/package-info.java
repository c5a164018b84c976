/// What the API says of the images that the cluster keeps itself.
@NullMarked
package belt.client.image;

import org.jspecify.annotations.NullMarked;
