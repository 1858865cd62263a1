spring:
  application:
    # It reads the flag sets "application" and "storefront".
    name: storefront
  config:
    import: "optional:roster:"

server:
  port: 8082
