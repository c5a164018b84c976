cluster: shop
machines: [{name: manager, role: manager}]
dns: {provider: cloudflare, zones: shop.test, token: "${TOKEN}", api_url: "https://api.test"}
services:
  web:
    image: hello
    command: [serve]
    runtime: docker
    replicas: 2
    mode: replicated
    ports: ["8080:80"]
    env: &pairs {MODE: test}
    labels: *pairs
    constraints: [node.role==manager]
    memory: 64mb
    cpus: 0.5
  api:
    image: hello
    x-belt:
      autoscale: {max: 5, cpus: 0.5}
