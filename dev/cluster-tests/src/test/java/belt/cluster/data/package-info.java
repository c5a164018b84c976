/// The seeded data test: operations and faults on real local hosts must not lose an acknowledged row.
@NullMarked
package belt.cluster.data;

import org.jspecify.annotations.NullMarked;
