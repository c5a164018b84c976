@NullMarked
package belt.cli.schema;

import org.jspecify.annotations.NullMarked;
