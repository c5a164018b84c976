/// What a `belt.yaml` asks for, and its reader.
@NullMarked
package belt.operations.up.clusterfile;

import org.jspecify.annotations.NullMarked;
