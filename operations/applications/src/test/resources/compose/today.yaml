# What only newer clients know: jobs, no version, keys of later API versions.
services:
  migrate:
    image: hello
    deploy: {mode: replicated-job, replicas: 3}
  check:
    image: hello
    deploy: {mode: global-job}
    healthcheck: {test: ["CMD", "true"], start_interval: 3s, retries: 2}
    stop_grace_period: 0s
    init: false
    secrets: [greeting]
    networks: [default]
    extra_hosts: ["v6:[2001:db8::1]"]
networks: {default: {external: true, name: shared}}
secrets: {greeting: {name: "greeting-${TAG}", file: everything.env, template_driver: golang, labels: [a=b]}}
