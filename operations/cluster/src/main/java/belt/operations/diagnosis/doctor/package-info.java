/// Finds out why containers on different nodes cannot reach each other.
@NullMarked
package belt.operations.diagnosis.doctor;

import org.jspecify.annotations.NullMarked;
