spring:
  datasource:
    url: jdbc:mysql://mysql:3306/orders?useUnicode=true
    username: ${DB_USER:orders}
# 连接池
orders:
  page-size: 20
