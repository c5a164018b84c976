cluster: aging
provider: local
machines:
  - {name: "m[1:3]", role: manager, size: 1gb}
  - {name: "pool[1:2]", min: 1, max: 2, engine: false}
autoscale: {idle: 5s}
