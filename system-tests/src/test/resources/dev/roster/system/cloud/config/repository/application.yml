from: application
pool:
  size: 10
  ratio: 0.5
  fair: true
  bytes: 10000000000
hosts: [a, b, c]
greeting: Grüß dich, ${from}
fallback: ${missing:${pool.size}}
open: ${missing}
escaped: \${from}
nothing:
text: |
  two
  lines
logging.level.org: info
logging.level.org.shop: debug
