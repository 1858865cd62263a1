server:
  address: 127.0.0.1
  port: 0
roster:
  lanes:
    enabled: true
---
spring:
  config.activate.on-profile: prices
  application.name: prices
---
spring:
  config.activate.on-profile: storefront
  application.name: storefront
roster:
  lanes:
    # Requests enter here, and this header names their lane.
    edge: true
    header: X-Lane
