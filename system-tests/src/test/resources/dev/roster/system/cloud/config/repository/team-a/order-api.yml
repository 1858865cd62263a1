from: team-a
---
spring.config.activate.on-profile: dev
from: team-a-dev
