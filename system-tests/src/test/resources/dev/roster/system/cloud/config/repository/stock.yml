spring:
  config.import: shared/db.yml,optional:missing.yml
  profiles:
    include: audit
    group.prod: eu,metrics
from: stock
---
spring.config.activate.on-profile: prod & eu
from: stock-prod-eu
---
spring.config.activate.on-profile: '!prod'
from: stock-not-prod
---
spring.config.activate.on-cloud-platform: heroku
from: heroku
