/// Where the engines of a classic Swarm are written down: in the discovery itself, in a file, in Consul, etcd or ZooKeeper.
@NullMarked
package belt.operations.workspace.discovery;

import org.jspecify.annotations.NullMarked;
