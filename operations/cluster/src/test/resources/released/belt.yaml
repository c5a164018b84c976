# specs.json has the services that release b595aec8 sends for this file and for compose.yaml.
cluster: released
machines: [{name: n1, role: manager}]
services:
  short:
    image: hello
    command: --port 80
    replicas: 2
    ports: ["8081:80", "53:53/udp@host", 81]
    env: {B: "2", A: "1"}
    constraints: [node.role == manager]
    labels: {team: a}
    memory: 64mb
    cpus: 0.5
  process: {runtime: exec, command: sleep 1000, mode: global}
  job: {image: hello, deploy: {mode: replicated-job, replicas: 2}}
  long:
    image: hello:2
    user: app
    read_only: false
    restart: always
    environment: {A: "1"}
    networks: [back]
    secrets: [token]
    volumes: ["data:/data"]
    healthcheck: {test: "true", interval: 5s}
    ports: ["8000-8001:80-81"]
    deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: start-first}}
