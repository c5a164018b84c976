/// What the cluster has made of the routes of services.
@NullMarked
package belt.operations.applications.route;

import org.jspecify.annotations.NullMarked;
