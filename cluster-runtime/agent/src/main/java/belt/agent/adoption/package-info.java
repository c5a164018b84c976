/// Takes over the data of projects that Docker Compose has run on this node.
@NullMarked
package belt.agent.adoption;

import org.jspecify.annotations.NullMarked;
