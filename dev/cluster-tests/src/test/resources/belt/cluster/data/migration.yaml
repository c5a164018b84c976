version: "3.9"
services:
  migrate:
    image: ${IMAGE}
    command: [sleep, "0"]
    environment: {REVISION: "${DATABASE}"}
    deploy: {placement: {constraints: [node.labels.tier==data]}}
  web:
    depends_on: {migrate: {condition: service_completed_successfully}}
