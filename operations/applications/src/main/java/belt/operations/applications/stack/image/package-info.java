/// The images of a stack: their digests, tags and registry logins.
@NullMarked
package belt.operations.applications.stack.image;

import org.jspecify.annotations.NullMarked;
