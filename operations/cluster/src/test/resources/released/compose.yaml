services:
  bare: {image: hello}
  empty:
    image: docker.io/library/hello
    healthcheck: {}
    logging: {}
    isolation: default
    deploy: {restart_policy: {}, update_config: {}, resources: {limits: {}}}
  web:
    image: hello:2
    init: false
    stop_grace_period: 0s
    environment: [B=2, A=, C]
    tmpfs: ["/run:size=1m,noexec", /tmp]
    shm_size: 8m
    volumes: ["data:/data:nocopy", "/srv/:/srv:ro,rslave", /cache, "outer:/outer"]
    ports: [80, {target: 81, published: 8082, mode: host}]
    configs: [{source: site, target: /site, mode: 0400}]
    ulimits: {nproc: 10, nofile: {soft: 1, hard: 2}}
    deploy:
      restart_policy: {delay: 0s, window: 0s}
      update_config: {parallelism: 0, max_failure_ratio: 0.3}
    x-belt: {routes: [{host: shop.example, port: 80, https: false}]}
  scaled: {image: hello, restart: "on-failure:3", x-belt: {autoscale: {min: 2, max: 4, cpus: 0.5}}}
  nightly: {image: hello, x-belt: {schedule: "0 3 * * *"}}
volumes:
  data: {labels: {a: b}, x-belt: {claim: true}}
  outer: {external: true}
configs:
  site: {content: text}
