template: orders.env.ftl
to: /etc/orders/orders.env
syntax: env
mode: 0600
min-wait: 5s
reload: systemctl try-restart orders
