/// Deployments and waits that the leader carries out.
@NullMarked
package belt.model.deploy;

import org.jspecify.annotations.NullMarked;
