/// Machines without hosts: belt logs in to them, and their beltd runs in this process.
@NullMarked
package belt.cli.hosts;

import org.jspecify.annotations.NullMarked;
