# Three members in containers on one machine. README.md says how to start them.
name: roster

x-member: &member
  image: roster:0.4.0
  build:
    context: ..
    dockerfile: docker/Dockerfile
    args:
      BASE: ${ROSTER_BASE:-}
  # The heap takes 60 % of this, or without it of the whole machine.
  mem_limit: 1g
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  restart: unless-stopped
  stop_grace_period: 60s

x-environment: &environment
  ROSTER_CLUSTER_MEMBERS: member-1=member-1:7401,member-2=member-2:7401,member-3=member-3:7401
  ROSTER_CLUSTER_BINDADDRESS: 0.0.0.0
  ROSTER_CLUSTER_TLS_CERTIFICATE: /etc/roster/tls.crt
  ROSTER_CLUSTER_TLS_PRIVATEKEY: /etc/roster/tls.key
  ROSTER_CLUSTER_TLS_CA: /etc/roster/ca.crt
  # Not as a file: that would have to belong to the container's user, who is nobody outside.
  ROSTER_SECRETS_MASTERKEY: ${ROSTER_SECRETS_MASTERKEY:?make a master key as docker/README.md says}

services:
  member-1:
    <<: *member
    environment:
      <<: *environment
      ROSTER_CLUSTER_MEMBER: member-1
    ports:
      - 127.0.0.1:7400:7400
    volumes:
      - member-1:/var/lib/roster
      - &ca ./certificates/ca.crt:/etc/roster/ca.crt:ro
      - &certificate ./certificates/tls.crt:/etc/roster/tls.crt:ro
      - &key ./certificates/tls.key:/etc/roster/tls.key:ro

  member-2:
    <<: *member
    environment:
      <<: *environment
      ROSTER_CLUSTER_MEMBER: member-2
    ports:
      - 127.0.0.1:7410:7400
    volumes:
      - member-2:/var/lib/roster
      - *ca
      - *certificate
      - *key

  member-3:
    <<: *member
    environment:
      <<: *environment
      ROSTER_CLUSTER_MEMBER: member-3
    ports:
      - 127.0.0.1:7420:7400
    volumes:
      - member-3:/var/lib/roster
      - *ca
      - *certificate
      - *key

volumes:
  member-1:
  member-2:
  member-3:
