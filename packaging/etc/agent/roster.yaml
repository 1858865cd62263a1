# Settings of this host's agent (docs/operating/agent.md). It starts when it knows its servers.

roster:
  agent:
    # servers: https://roster-a.example.org:7400,https://roster-b.example.org:7400,https://roster-c.example.org:7400
    # token-file: /etc/roster/agent/token
    cache:
      directory: /var/lib/roster-agent
