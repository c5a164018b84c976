project: .
services:
  hello: {image: hello, ports: ["8080:80"]}
alerts:
  webhooks:
    ops:
      url: ${WEBHOOK}
