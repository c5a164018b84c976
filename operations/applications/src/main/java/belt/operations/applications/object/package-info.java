/// Services, networks and settings of nodes in the API's own form: recorded in one cluster, made in another.
@NullMarked
package belt.operations.applications.object;

import org.jspecify.annotations.NullMarked;
