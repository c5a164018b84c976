# Runs the shop on five local machines, without internet access.
#   ./belt up shop      creates or updates the cluster
#   ./belt down shop    removes the cluster
cluster: shop
provider: local

machines:
  - name: manager[1:3]
    role: manager
  - name: worker1
    labels: {disk: shop}
  - name: worker2

stack: [compose.yaml, hello/compose.yaml]
