@NullMarked
package belt.operations.diagnosis.support;

import org.jspecify.annotations.NullMarked;
