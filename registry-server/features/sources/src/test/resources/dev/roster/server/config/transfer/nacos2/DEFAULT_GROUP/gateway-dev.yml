# 网关
spring:
  cloud:
    gateway:
      routes:
        - id: orders
          uri: lb://orders
          predicates:
            - Path=/orders/**,/carts/**
      globalcors:
        cors-configurations:
          '[/**]':
            allowed-origins: "*"
  data:
    redis:
      host: ${redis.host}
      password:
