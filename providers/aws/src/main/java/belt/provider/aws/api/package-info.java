/// Calls of EC2 in one region: their rate, and what their failures mean.
@NullMarked
package belt.provider.aws.api;

import org.jspecify.annotations.NullMarked;
