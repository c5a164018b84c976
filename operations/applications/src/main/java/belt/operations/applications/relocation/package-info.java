/// What a change of nodes does to tasks and their data, found out before anything is changed.
@NullMarked
package belt.operations.applications.relocation;

import org.jspecify.annotations.NullMarked;
