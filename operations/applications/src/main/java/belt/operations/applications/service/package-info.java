/// What the tasks of a service say about its progress.
@NullMarked
package belt.operations.applications.service;

import org.jspecify.annotations.NullMarked;
