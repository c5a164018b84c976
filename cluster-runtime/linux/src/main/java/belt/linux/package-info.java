/// The kernel's interfaces: commands, namespaces, control groups, processes, mounts, settings, address ranges. The only
/// module with native access, and the only one that starts `ip`, `nft`, `mount` and their like. None of its classes
/// does expensive work when it is loaded.
@NullMarked
package belt.linux;

import org.jspecify.annotations.NullMarked;
