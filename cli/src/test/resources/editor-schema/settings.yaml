cluster: shop
machines:
  - {name: manager, role: manager, engine: {storage-driver: overlay2}, options: {}}
engine:
  registry-mirrors: [https://mirror.test]
  insecure-registries: [registry.test]
  labels: [disk=ssd]
  env: {NO_PROXY: registry.test}
  options: {debug: true}
proxy: {trusted_proxies: [192.0.2.0/24], proxy_protocol: 192.0.2.1, access_log: true}
alerts:
  webhooks: {team: {url: "${URL}", format: slack}}
  heartbeat: https://monitor.test
dns:
  provider: rfc2136
  zones: [shop.test]
  ttl: 60
  nodes: 2
  take_over: [www.shop.test]
  challenge_delay: 5s
  server: ns.test
  port: 53
  key_name: belt
  key_algorithm: hmac-sha512
  secret: ${SECRET}
default-addr-pool: [10.200.0.0/16]
default-addr-pool-mask-length: 26
stack: [stack.yaml]
