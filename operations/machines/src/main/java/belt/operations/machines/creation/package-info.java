/// Making machines with a journal: each requested machine is recorded and found again, whatever fails.
@NullMarked
package belt.operations.machines.creation;

import org.jspecify.annotations.NullMarked;
