package dev.roster.system.chart;

import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** Sets of values that together use all that the chart has. */
enum ValueSet {
    DEFAULTS(0, ""),

    /** Every value of d517db3, and none that came later: {@code helm upgrade --reuse-values} brings no new defaults. */
    OF_THE_FIRST_CHART(0, """
            {secrets: null, protocols: null, secretProperties: null, secretFiles: null, logFormat: null, tracing: null,
             certManager: null, serviceMonitor: null, prometheusRule: null, dashboard: null, backup: null, jobs: null,
             auth: null, podSecurityContext: null, securityContext: null, global: null, extraEnvFrom: null, extraVolumes: null,
             extraVolumeMounts: null, extraContainers: null, extraInitContainers: null, ingress: null, httpRoute: null,
             trustedProxies: null, controller: null, protocolService: null, docsUrl: null, valuesVersion: null,
             commonLabels: null, preStopSeconds: null,
             apply: null, readReplicas: null, upgradeWithoutMajority: null, probes: {serviceLeadsTo: null, startupSeconds: 60, periodSeconds: 5},
             service: {tlsSecret: null, tlsHost: null, tlsTrustKey: null, sessionAffinity: null, appProtocol: null,
                       externalTrafficPolicy: null, loadBalancerSourceRanges: null, protocolPorts: null,
                       type: NodePort, port: 80, annotations: {a: b}}, allowPlainHttp: true,
             replicaCount: 5, image: {repository: example.org/roster, tag: "1", pullPolicy: Always},
             imagePullSecrets: [{name: pull}], nameOverride: registry, properties: {logging.level.root: WARN},
             extraEnv: [{name: A, value: b}], admin: {passwordSecret: sesame}, tls: {validityDays: 90},
             persistence: {size: 20Gi, storageClass: fast, annotations: {a: b}}, serviceAccount: {annotations: {a: b}},
             networkPolicy: {clients: [{namespaceSelector: {}}]}, podAnnotations: {a: b}, podLabels: {a: b},
             terminationGracePeriodSeconds: 90, priorityClassName: important, nodeSelector: {a: b},
             tolerations: [{key: a, operator: Exists}], affinity: {nodeAffinity: {}}}"""),

    PRODUCTION(0, Chart.file("values-production.yaml")),

    SINGLE_SERVER(0, "replicaCount: 1"),

    LEAST(0, """
            {replicaCount: 1, networkPolicy: {enabled: false}, podDisruptionBudget: {enabled: false},
             serviceAccount: {create: false}, topologySpread: []}"""),

    SEVEN_WITH_ALL_PROTOCOLS(0, """
            {replicaCount: 7, allowPlainHttp: true, service: {type: LoadBalancer}, probes: {serviceLeadsTo: readers},
             protocols: {etcd: 2379, eureka: 8761, config: 8888, consul: 8500, dns: 8600, nacos: 8848, zookeeper: 2181, apollo: 8080},
             topologySpread: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}"""),

    READ_REPLICAS(0, """
            {readReplicas: {enabled: true, autoscaling: {enabled: true}, nodeSelector: {pool: reads}},
             protocols: {dns: 8600}, protocolService: {enabled: true}, service: {tlsSecret: web}}"""),

    SHRINKING(5,
            "{replicaCount: 3, jobs: {podLabels: {a: b}, podAnnotations: {a: b}, resources: {limits: {memory: 1Gi}}}}"),

    EXISTING_SECRETS(0,
            """
            {tls: {existingSecret: members}, secrets: {masterKeySecret: key}, admin: {passwordSecret: sesame},
             service: {tlsSecret: web, tlsHost: roster.example.org, tlsTrustKey: ca.crt}, jobs: {shrinkAlways: true},
             secretProperties: {roster.security.ldap.reader-password: {name: ldap, key: password}}, secretFiles: [git.example.org]}"""),

    CONTROLLER(0,
            """
            service: {tlsSecret: web}
            networkPolicy: {clients: [{namespaceSelector: {}}]}
            nodeSelector: {a: b}
            controller:
              enabled: true
              podAnnotations: {a: b}
              podMonitor: {enabled: true}
              namespaces:
                infra: {services: ["*"], configMaps: [], secrets: {items: [db], serviceAccount: orders}, restarts: true}"""),

    SINGLE_SIGN_ON(0, """
            auth:
              kubernetes: {enabled: true, applications: ["shop/*=prod:*"]}
              oidc: {enabled: true, issuer: "https://sso.example.org", clientId: roster, existingSecret: sso, caSecret: sso-ca,
                     scope: [openid, email], authorizationParameters: [access_type=offline], name: staff, nameClaim: email,
                     groupsClaim: roles, groups: [Ops Team=ops], accessTokenClaim: scp, firstIssuer: "https://old.example.org", opaqueAccessTokens: true,
                     cli: {clientId: desktop, publicClientSecret: open, scope: [openid, groups],
                           authorizationParameters: [prompt=login], redirectUri: "http://localhost:8400/callback"},
                     userinfoUri: "https://sso.example.org/me", keysUri: "https://sso.example.org/keys"}
              ldap: {enabled: true, urls: ["ldaps://a.example.org", "ldaps://b.example.org"], domain: example.org,
                     base: "dc=example,dc=org", readerDn: "cn=roster,dc=example,dc=org", existingSecret: ldap,
                     existingSecretKey: bind, name: ad, peopleBase: ou=Staff, peopleFilter: "(sAMAccountName={1})",
                     nameAttribute: uid, groupsBase: ou=Groups, groupsFilter: "(member={0})", nestedGroups: true,
                     groups: ["cn=ops,ou=Groups,dc=example,dc=org=ops"], recheckAfter: 5m, caSecret: ldap-ca}"""),

    INGRESS(0, """
            service: {tlsSecret: web}
            trustedProxies: [10.1.0.0/24]
            ingress:
              enabled: true
              className: nginx
              annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: "600"}
              hosts: [{host: roster.example.org}, {host: api.example.org, paths: [{path: /api, pathType: Prefix}]}]
              tls: [{secretName: public, hosts: [roster.example.org, api.example.org]}]"""),

    GATEWAY(0, """
            certManager: {clients: true}
            service: {port: 443}
            trustedProxies: [10.1.0.0/24, "fd00::/8"]
            httpRoute:
              enabled: true
              annotations: {a: b}
              parentRefs: [{name: public, namespace: gateways, sectionName: https}]
              hostnames: [roster.example.org]
              rules:
                - matches: [{path: {type: PathPrefix, value: /}}]
                - {matches: [{path: {type: PathPrefix, value: /actuator}}], timeouts: {request: 5m}}
              backendTLSPolicy: {caCertificateRefs: [{group: "", kind: ConfigMap, name: roster-ca}]}"""),

    LOAD_BALANCERS(0, """
            protocols: {etcd: 2379, dns: 8600}
            allowPlainHttp: true
            service: {type: LoadBalancer, externalTrafficPolicy: Local, protocolPorts: false}
            protocolService: {enabled: true, type: LoadBalancer, annotations: {a: b}, sessionAffinity: ClientIP,
                              loadBalancerSourceRanges: [10.0.0.0/8]}"""),

    EXTENDED(0, """
            podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}
            extraEnvFrom: [{configMapRef: {name: proxy}}]
            extraVolumes: [{name: audit, emptyDir: {}}]
            extraVolumeMounts: [{name: audit, mountPath: /var/log/roster}]
            extraInitContainers:
              - name: prepare
                image: example.org/prepare
                securityContext: &restricted
                  {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
            extraContainers:
              - name: shipper
                image: example.org/shipper
                securityContext: *restricted
                volumeMounts: [{name: audit, mountPath: /logs}]"""),

    CERT_MANAGER(0, "certManager: {members: true, clients: true}"),

    CERT_MANAGER_WITH_AN_ISSUER(0, """
            {certManager: {clients: true, issuerRef: {name: company, kind: ClusterIssuer}, dnsNames: [roster.example.org]},
             service: {tlsHost: roster.example.org}, serviceMonitor: {enabled: true, userSecret: prometheus}}"""),

    OBSERVED(0, """
            {serviceMonitor: {enabled: true, tokenSecret: prometheus, interval: 15s, labels: {release: kps}},
             prometheusRule: {enabled: true, labels: {release: kps}}, dashboard: {enabled: true, annotations: {grafana_folder: Infra}},
             logFormat: json, tracing: {endpoint: "http://collector.observability:4318"}}"""),

    MANIFESTS(0,
            "apply: {files: {shop: {namespaces: {shop: {}}}}, prune: true, strict: true, confirm: [shop/orders], userSecret: ci, gitSecret: git}"),

    BACKUPS_TO_A_VOLUME(0, """
            {fullnameOverride: a-name-of-forty-eight-characters-and-then-some-more-of-them,
             backup: {enabled: true, existingClaim: backups, userSecret: backup}}"""),

    BACKUPS_WITH_A_ROLE(0, """
            {serviceAccount: {annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/backup"}},
             backup: {enabled: true, tokenSecret: backup, s3Url: "s3://backups/roster"}}"""),

    BACKUPS_TO_S3(0, """
            {certManager: {clients: true}, networkPolicy: {clients: [{podSelector: {matchLabels: {app: shop}}}]},
             backup: {enabled: true, schedule: "@hourly", keep: 48, tokenSecret: backup, s3Url: "s3://backups/roster",
                      s3Endpoint: "https://s3.example.org", s3Region: eu-1, s3Secret: s3, s3CaSecret: s3-ca}}""");

    private final int running;
    private final String values;

    /** @param running members before, 0 for an installation */
    ValueSet(int running, String values) {
        this.running = running;
        this.values = values;
    }

    /** Renders the chart as Helm does in a cluster. */
    Chart render() {
        return render(KubernetesVersion.NEWEST);
    }

    Chart render(KubernetesVersion version) {
        return render(version, values);
    }

    /** Renders the chart with more values, whose names the set does not have. */
    Chart renderWith(Map<String, Object> more) {
        Map<Object, Object> all = new HashMap<>(more);
        Chart.parse(values).forEach(own -> all.putAll(own.content()));
        return render(KubernetesVersion.NEWEST, new Yaml().dump(all));
    }

    private Chart render(KubernetesVersion version, String values) {
        try (var kubernetes = new KubernetesApi()) {
            kubernetes.showItself();
            if (running > 0) {
                kubernetes.put("/apis/apps/v1/namespaces/infra/statefulsets/demo-roster", """
                        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "demo-roster"},
                         "spec": {"replicas": %d}}""".formatted(running));
            }
            return Chart.renderAsGiven(values, version);
        }
    }
}
