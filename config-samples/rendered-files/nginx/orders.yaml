template: orders.conf.ftl
to: /etc/nginx/conf.d/orders-upstream.conf
syntax: nginx
mode: 0644
# nginx checks whole configurations only, so the new file is included in the smallest one.
check: |
  whole=$(mktemp -d)
  trap 'rm -r "$whole"' EXIT
  echo "pid $whole/pid; events {} http { include '$FILE'; }" >"$whole/nginx.conf"
  nginx -t -q -e stderr -c "$whole/nginx.conf"
reload: nginx -s reload
