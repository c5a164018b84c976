/// Ansible's dialect of YAML, its vault, and the mistakes found while reading.
@NullMarked
package belt.playbooks.yaml;

import org.jspecify.annotations.NullMarked;
