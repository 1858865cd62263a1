# Goes with the page "Set up Roster for a team". Copy it, and replace the examples. It needs three nodes, cert-manager, the Prometheus
# operator, and these Secrets in the release's namespace:
#
#   roster-admin       password: the first password of the user 'admin'
#   roster-encryption  master-key: from 'bin/roster master-key'. Keep a copy apart from the backups.
#   roster-s3          AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for the bucket of the backups
#
# The defaults add three members with a volume each, and a disruption budget of one.

image: {repository: registry.example.org/roster}
admin: {passwordSecret: roster-admin}
secrets: {masterKeySecret: roster-encryption}
backup: {enabled: true, s3Url: "s3://example-backups/roster", s3Secret: roster-s3}

# Applications in the cluster trust ca.crt of the Secret roster-clients-tls.
certManager: {members: true, clients: true}

# For the console and pipelines. cert-manager creates roster-public.
ingress:
  enabled: true
  annotations: {cert-manager.io/cluster-issuer: example-issuer}
  hosts: [{host: roster.example.org}]
  tls: [{secretName: roster-public, hosts: [roster.example.org]}]
# The addresses of the ingress controller's pods.
trustedProxies: [10.1.0.0/24]

# Give this label to the namespaces of your applications, Prometheus and the ingress controller.
networkPolicy:
  clients: [{namespaceSelector: {matchLabels: {roster.dev/client: "true"}}}]

# The labels by which your Prometheus finds them.
serviceMonitor: {enabled: true, labels: {release: kube-prometheus-stack}}
prometheusRule: {enabled: true, labels: {release: kube-prometheus-stack}}

topologySpread:
  - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
  - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}
