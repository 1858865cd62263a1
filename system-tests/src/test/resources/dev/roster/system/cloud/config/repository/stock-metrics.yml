metrics: true
