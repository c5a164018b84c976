@NullMarked
package belt.operations.diagnosis.dashboard;

import org.jspecify.annotations.NullMarked;
