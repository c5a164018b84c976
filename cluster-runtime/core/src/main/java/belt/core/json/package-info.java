/// Reads and writes JSON with jackson-core. A document is a tree of maps, lists, strings, numbers, booleans and null, and
/// {@link belt.core.json.JsonObject} accesses its members.
@NullMarked
package belt.core.json;

import org.jspecify.annotations.NullMarked;
