/// How evenly the tasks lie on the nodes.
@NullMarked
package belt.client.balance;

import org.jspecify.annotations.NullMarked;
