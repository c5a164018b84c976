/// What the services and networks of a temporary project may have.
@NullMarked
package belt.model.project;

import org.jspecify.annotations.NullMarked;
