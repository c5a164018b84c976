# The tasks of the isolation table: a target on each worker, and the sources on the first.
version: "3.8"

services:
  target:
    image: hello
    networks: [shop]
    ports: ["9900:9000", "9900:9000/udp"]
    deploy: {mode: global, placement: {constraints: ["node.role == worker"]}}
  same:
    image: hello
    networks: [shop]
    deploy: &first {placement: {constraints: ["node.hostname == worker1"]}}
  other:
    image: hello
    networks: [other]
    deploy: *first
  publishing:
    image: hello
    networks: [other]
    ports: ["9901:80"]
    deploy: *first
  internal:
    image: hello
    networks: [internal]
    deploy: *first

networks:
  shop:
    driver_opts: {com.docker.network.driver.overlay.vxlanid_list: "7000"}
    ipam: {config: [{subnet: 10.98.0.0/24}]}
  other:
  internal: {internal: true}
