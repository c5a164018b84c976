/// `belt image`: the images that the cluster keeps itself.
@NullMarked
package belt.cli.command.image;

import org.jspecify.annotations.NullMarked;
