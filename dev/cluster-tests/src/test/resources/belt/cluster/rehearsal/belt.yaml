cluster: shop
provider: hetzner
machines:
  - {name: node1, role: manager}
dns:
  provider: rfc2136
  zones: [shop.test]
  ttl: 10s
  server: 198.51.100.8
  key_name: belt-dns
  secret: ${TSIG_SECRET}
