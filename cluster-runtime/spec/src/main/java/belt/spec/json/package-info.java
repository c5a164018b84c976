/// The codec between the model's specs and the JSON of the Docker API.
@NullMarked
package belt.spec.json;

import org.jspecify.annotations.NullMarked;
