/// What nodes and the operator must agree on to recognise the probes of `belt doctor` in a packet filter.
@NullMarked
package belt.net.probe;

import org.jspecify.annotations.NullMarked;
