# One web server on every worker. belt sizes the stack's network for the cluster.
services:
  web:
    image: nginx:1
    ports: ["80:80"]
    deploy:
      mode: global
      # The default updates one task at a time.
      update_config: {parallelism: 150, failure_action: rollback, max_failure_ratio: 0.02}
      rollback_config: {parallelism: 300}
