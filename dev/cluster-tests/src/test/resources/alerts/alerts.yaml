alerts:
  webhooks:
    hanging:
      url: ${HANGING}
      format: slack
    ops:
      url: ${OPS}
  heartbeat: ${HEARTBEAT}
