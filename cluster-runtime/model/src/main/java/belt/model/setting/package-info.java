/// The settings of services and nodes that Docker's API lacks, and their conversion from and to labels.
@NullMarked
package belt.model.setting;

import org.jspecify.annotations.NullMarked;
