cluster: shop
provider: hetzner
machines:
  - {name: node1, role: manager}
  - {name: node2, role: manager}
  - {name: node3, role: manager}
  - {name: node4}
  - {name: node5}
autoscale: {controller: service}
dns:
  provider: rfc2136
  zones: [shop.test]
  ttl: 10s
  nodes: 5 # so that every lost machine has visitors
  server: 198.51.100.8
  key_name: belt-dns
  secret: ${TSIG_SECRET}
project: .
