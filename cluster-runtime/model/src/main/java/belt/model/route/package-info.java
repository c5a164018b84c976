/// Routes from host names to services, as the labels that `belt` writes and the cluster reads.
@NullMarked
package belt.model.route;

import org.jspecify.annotations.NullMarked;
