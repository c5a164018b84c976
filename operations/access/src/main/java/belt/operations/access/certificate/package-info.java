/// The certificates with which operators and nodes' APIs know each other: how long they are valid, and whether nodes present
/// the right ones.
@NullMarked
package belt.operations.access.certificate;

import org.jspecify.annotations.NullMarked;
