canary:
  version: "2.0"
  baseline: "1.0"
  steps: [5, 25, 50]
  # Short, so that the sample ends soon.
  interval: 10s
  min-calls: 100
