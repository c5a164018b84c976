/// Tests of managed DNS records, and the services that they run against.
@NullMarked
package belt.control.dns;

import org.jspecify.annotations.NullMarked;
