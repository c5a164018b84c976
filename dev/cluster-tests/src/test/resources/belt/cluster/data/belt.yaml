cluster: app
provider: local
machines:
  - {name: manager, role: manager, size: 2gb}
  - {name: "node[1:2]", size: 2gb, labels: {tier: data}}
  - {name: "pool[1:2]", min: 0, max: 2, labels: {tier: pool}}
autoscale: {idle: 5s}
compose: compose.yaml
