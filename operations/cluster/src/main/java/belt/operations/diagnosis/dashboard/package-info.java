/// What dashboards show: the cluster as it is now, what is wrong with it, and what happened.
@NullMarked
package belt.operations.diagnosis.dashboard;

import org.jspecify.annotations.NullMarked;
