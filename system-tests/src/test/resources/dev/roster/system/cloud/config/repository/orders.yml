from: orders.yml
pool.size: 5
hosts: [d]
routes:
  - id: one
    filters: [x, z]
