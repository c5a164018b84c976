/// Routes of services, tasks, secrets and configs.
@NullMarked
package belt.http.swarm.service;

import org.jspecify.annotations.NullMarked;
