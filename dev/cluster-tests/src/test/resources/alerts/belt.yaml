cluster: demo
machines:
  - {name: "m[1:3]", role: manager, size: 2gb}
  - {name: w1, labels: {belt.proxy: "true"}}
  - {name: "pool[1:2]", min: 0}
services:
  healthy: {image: hello, constraints: [node.hostname==m3]}
