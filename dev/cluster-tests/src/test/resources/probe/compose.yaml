# A web server and a probe on every node. The probe borrows its node's Python.
version: "3.8"

services:
  web:
    image: hello
    ports: ["8080:80"]
    deploy: {mode: global}

  probe:
    image: hello
    entrypoint: [/usr/bin/python3, /probe.py, serve]
    volumes: ["/usr:/usr:ro", "/usr/lib:/lib:ro", "/usr/lib64:/lib64:ro"]
    configs:
      - {source: probe, target: /probe.py}
    ports: ["9000:9000", "9000:9000/udp", "9001:9001/udp"] # nothing listens on the last one
    networks: [pairs]
    deploy: {mode: global}

networks:
  pairs:

configs:
  probe: {file: ./probe.py}
