/// What somebody needs who is asked for help with a cluster.
@NullMarked
package belt.operations.diagnosis.support;

import org.jspecify.annotations.NullMarked;
