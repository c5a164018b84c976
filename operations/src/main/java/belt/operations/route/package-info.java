/// What the cluster has made of the routes of services.
@NullMarked
package belt.operations.route;

import org.jspecify.annotations.NullMarked;
