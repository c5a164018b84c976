/// Provides the files of Compose projects to containers.
@NullMarked
package belt.agent.bind;

import org.jspecify.annotations.NullMarked;
