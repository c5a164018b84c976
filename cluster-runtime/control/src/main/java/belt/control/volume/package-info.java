/// The leader's rules for volumes: where their data is, and which copy a claim names.
@NullMarked
package belt.control.volume;

import org.jspecify.annotations.NullMarked;
