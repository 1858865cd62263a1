from: application-dev
pool.size: 2
