from: orders.yaml
