/// The deployment operation that all commands share: it plans, checks, prepares, executes, updates firewalls and waits.
@NullMarked
package belt.operations.applications.deploy;

import org.jspecify.annotations.NullMarked;
