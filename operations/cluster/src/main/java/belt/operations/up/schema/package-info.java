/// JSON Schemas of `belt.yaml` and `x-belt`, for editors.
@NullMarked
package belt.operations.up.schema;

import org.jspecify.annotations.NullMarked;
