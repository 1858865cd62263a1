# The launcher sets the name (orders or inventory), the namespace and the token.
spring:
  application.version: 1.0.0
  config.import: "roster:"
  main.banner-mode: "off"
server:
  address: 127.0.0.1
  port: 0
logging.level:
  root: warn
  dev.roster.samples: info
