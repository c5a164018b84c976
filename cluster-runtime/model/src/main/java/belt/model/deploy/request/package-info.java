/// What a client submits as a deployment.
@NullMarked
package belt.model.deploy.request;

import org.jspecify.annotations.NullMarked;
