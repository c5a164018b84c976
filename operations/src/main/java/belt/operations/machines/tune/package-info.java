/// Kernel values of machines: comparing them with the cluster's profile, setting them, and going back.
@NullMarked
package belt.operations.machines.tune;

import org.jspecify.annotations.NullMarked;
