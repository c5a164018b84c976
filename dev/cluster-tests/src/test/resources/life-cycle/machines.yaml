cluster: demo
provider: local
machines:
  - {name: "manager[1:3]", role: manager, size: 2gb}
  - {name: worker1, size: 2gb, labels: {tier: data}}
