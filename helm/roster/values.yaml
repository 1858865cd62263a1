# Every value of the chart, with its type, its default and what it does. values.schema.json refuses what does not fit.

# integer, 1, 3, 5 or 7: number of members. The cluster goes on while a majority runs: 3 survive the loss of one, 5 of two.
# An upgrade with more lets them join the running cluster. Before one with fewer, an admin removes those that go (helm/README.md); it is
# refused otherwise. With 1 there is a single server that replicates nothing, and that cannot become a cluster.
replicaCount: 3

image:
  # string: where the image is, registry and name.
  repository: roster
  # string: the image's tag; empty means the chart's appVersion.
  tag: ""
  # string: the image's digest, sha256:…; wins over the tag when it is given.
  digest: ""
  # string, Always, IfNotPresent or Never: when nodes pull the image.
  pullPolicy: IfNotPresent

# list of {name: string}: secrets for pulling the image.
imagePullSecrets: []

# string: used instead of the chart's name in the names of all objects.
nameOverride: ""

# string: the name of all objects, instead of one made of the release's and the chart's name.
fullnameOverride: ""

# map of string to string, number or boolean: properties of the server (docs/reference), one 'name: value' each. They win
# over what the chart sets itself.
properties: {}

# list of environment variables as in a container of Kubernetes: for secrets that properties need and for JDK_JAVA_OPTIONS.
extraEnv: []

admin:
  # string: name of a secret whose key 'password' holds the password that the user 'admin' gets at the first start. Empty means
  # a random one, which the notes after the installation say how to read. Later changes of the secret change nothing.
  passwordSecret: ""

secrets:
  # string: name of a secret whose key 'master-key' holds the master key that protects secrets of configuration ({secret}), as
  # 'bin/roster master-key' writes it. Empty means that the chart makes one and keeps it, also when the release is uninstalled. Give one
  # when charts are rendered outside the cluster (Argo CD, 'helm template'). A single server makes its own, in its volume.
  masterKeySecret: ""

persistence:
  # string: size of every member's volume. The log is compacted, so data and twice that as reserve are enough.
  size: 8Gi
  # string: storage class of the volumes; empty means the cluster's default. Every write waits for a sync of this storage,
  # so take the one with the lowest latency, not one on a network file system.
  storageClass: ""
  # map of string to string: annotations of the volume claims.
  annotations: {}

tls:
  # string: name of a secret with tls.crt, tls.key and ca.crt, by which members know each other (mutual TLS). Empty means
  # that the chart makes an authority and a certificate at the first install and keeps them over upgrades. Give one when
  # charts are rendered outside the cluster (Argo CD, 'helm template'), because the chart would make new ones every time.
  existingSecret: ""
  # integer, days: how long a certificate that the chart makes is valid.
  validityDays: 3650

service:
  # string, ClusterIP, NodePort or LoadBalancer: how clients reach the API and the console.
  type: ClusterIP
  # integer, 1 to 65535: port of the API and the console.
  port: 7400
  # string: name of a secret with tls.crt and tls.key, such as cert-manager makes, by which clients know the server; it answers by https
  # then. A renewed certificate is taken up without a restart. Empty means http.
  tlsSecret: ""
  # map of string to string: annotations of the service for clients.
  annotations: {}

# map of name to port: protocols of other systems that the members speak (docs/operating/protocols.md). With the usual ports:
# {etcd: 2379, eureka: 8761, config: 8888, consul: 8500, dns: 8600}. Pods and services have each port, that of dns for UDP too,
# and the network policy treats it as it does 7400. For dns, name who may ask under 'properties': roster.protocol.dns.networks.
protocols: {}

networkPolicy:
  # boolean: whether only members may reach the members' port 7401, and only 'clients' port 7400.
  enabled: true
  # list of NetworkPolicyPeer: who may reach port 7400; empty means everybody, who then still has to sign in.
  clients: []

podDisruptionBudget:
  # boolean: whether voluntary disruptions, such as draining a node, take one member at a time.
  enabled: true

# list of {topologyKey, maxSkew, whenUnsatisfiable}: over what the members are spread. ScheduleAnyway also starts all of them
# on a cluster with one node; DoNotSchedule makes sure that no two share a node or zone.
topologySpread:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway

# ResourceRequirements of a member. The heap takes 60 % of the memory limit, and what the store may hold follows from it: 169 MiB
# with 1Gi, 486 MiB with 2Gi, 1 GiB with 4Gi.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

probes:
  # integer, seconds: how long a member may take to start before it is restarted.
  startupSeconds: 300
  # integer, seconds: time between two looks at liveness and readiness.
  periodSeconds: 10
  # string, readiness or readers: to which members the service leads. readiness: to those that know a leader, save for one whose disk is
  # full while a majority has room. readers: to all that have data, also without a leader, so that applications still find one
  # another when a majority is lost; but one that is cut off from the others answers with old data then.
  serviceLeadsTo: readiness

serviceAccount:
  # boolean: whether the chart makes a service account. The server never calls Kubernetes, so no token is mounted.
  create: true
  # string: name of the service account; empty means the name of all objects, or 'default' when none is made.
  name: ""
  # map of string to string: annotations of the service account.
  annotations: {}

# boolean: whether an upgrade may begin although it takes the majority away, because members are not ready. Nothing can be written
# until enough of them are back.
upgradeWithoutMajority: false

# integer, seconds: how long a member may take to stop before it is killed.
terminationGracePeriodSeconds: 60

# map of string to string: annotations of the pods.
podAnnotations: {}

# map of string to string: further labels of the pods.
podLabels: {}

# string: priority class of the pods; empty means the cluster's default.
priorityClassName: ""

# map of string to string: labels of the nodes that the members may run on.
nodeSelector: {}

# list of tolerations: taints of nodes that the members put up with.
tolerations: []

# Affinity of the pods, in addition to topologySpread.
affinity: {}
