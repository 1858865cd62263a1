template: haproxy.cfg.ftl
to: /etc/haproxy/haproxy.cfg
syntax: haproxy
mode: 0644
when-empty: render
check: haproxy -c -f "$FILE"
reload: systemctl reload haproxy
