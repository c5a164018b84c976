cluster: shop
provider: digitalocean
machines:
  - name: manager
    role: manager
    availability: active
    size: 2gb
    region: ams3
    image: debian
    os: debian:12
    labels: {tier: web}
    options: {account: work, admin-cidr: 192.0.2.0/24, digitalocean-region: ams3}
  - {name: "pool[1:9]", min: 1, max: 3, engine: false}
  - {name: own, provider: generic, options: {address.own: 192.0.2.1, ssh-user: admin}}
  - {name: plugin, provider: program, options: {anything: 1}}
autoscale: {controller: service, budget: 50/month, replacements: 2, down: 5m, idle: 10m}
project: .
