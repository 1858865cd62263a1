# Settings of this machine's member (docs/reference/properties.md). 'roster doctor' checks them.
# As they are, it is a member on its own that only this machine reaches, on http://127.0.0.1:7400.

roster:
  data-dir: /var/lib/roster

  # A cluster is set up before the first start (docs/operating/cluster.md):
  # cluster:
  #   member: a
  #   members: a=roster-a.example.org:7401,b=roster-b.example.org:7401,c=roster-c.example.org:7401
  #   bind-address: 0.0.0.0
  #   join-token-file: /etc/roster/join-token

# For clients on other machines (docs/operating/tls.md):
# server:
#   address: 0.0.0.0
#   ssl:
#     certificate: /etc/roster/tls.crt
#     certificate-private-key: /etc/roster/tls.key
