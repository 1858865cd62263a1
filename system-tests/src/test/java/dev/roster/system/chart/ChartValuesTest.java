package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values: documented, described by the schema, and refused when they cannot work. */
@ResourceLock(KubernetesApi.RESOURCE)
class ChartValuesTest {

    private static final Manifest VALUES = read("values.yaml");
    private static final Manifest SCHEMA = read("values.schema.json");

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            replicaCount: 2                                   | replicaCount must be odd (1, 3, 5 or 7) and is 2
            protocols: {consul: 8500, dns: 8500}              | protocols.dns is 8500, and so is protocols.consul
            replicaCount: 0                                   | /replicaCount
            replicaCount: 9                                   | /replicaCount
            replicaCount: three                               | /replicaCount
            replicas: 3                                       | 'replicas' not allowed
            readReplicas: {replicaCount: 31}                  | /readReplicas/replicaCount
            {replicaCount: 1, readReplicas: {enabled: true}}  | readReplicas needs a certificate
            readReplicas: {enabled: true, autoscaling: {enabled: true, minReplicas: 11}} | minReplicas is 11
            readReplicas: {enabled: true, autoscaling: {enabled: true}, resources: {limits: {memory: 2Gi}}} | needs a CPU request
            image: {repository: ''}                           | /image/repository
            image: {pullPolicy: Sometimes}                    | /image/pullPolicy
            image: {digest: latest}                           | /image/digest
            persistence: {size: big}                          | /persistence/size
            tls: {enabled: false}                             | 'enabled' not allowed
            tls: {validityDays: 0}                            | /tls/validityDays
            service: {port: 0}                                | /service/port
            service: {port: 70000}                            | /service/port
            service: {type: ExternalName}                     | /service/type
            properties: {Roster Port: 1}                      | invalid propertyName 'Roster Port'
            properties: {roster: {port: 1}}                   | /properties/roster
            podDisruptionBudget: {enabled: yes please}        | /podDisruptionBudget/enabled
            fullnameOverride: Not_A_Name                      | /fullnameOverride
            probes: {startupSeconds: 1}                       | /probes/startupSeconds
            topologySpread: [{topologyKey: zone}]             | /topologySpread/0
            commonLabels: {app.kubernetes.io/name: a}         | commonLabels has app.kubernetes.io/name
            commonLabels: {roster.dev/role: replica}          | commonLabels has roster.dev/role
            preStopSeconds: -1                                | /preStopSeconds
            httpRoute: {requestTimeout: never}                | /httpRoute/requestTimeout
            logFormat: xml                                    | /logFormat
            tracing: {endpoint: 'http://ann:secret@host'}     | /tracing/endpoint
            secretProperties: {a.b: {name: c}}                | /secretProperties/a.b
            apply: {files: {a: b}, tokenSecret: a, userSecret: b}     | apply has both tokenSecret and userSecret
            backup: {schedule: daily}                         | /backup/schedule
            backup: {s3Url: bucket}                           | /backup/s3Url
            backup: {enabled: true, tokenSecret: a}           | backup needs one of existingClaim and s3Url
            backup: {enabled: true, s3Url: 's3://a', s3Endpoint: 'https://b'}     | backup.s3Endpoint needs backup.s3Secret
            serviceMonitor: {enabled: true, tokenSecret: a, userSecret: b}    | serviceMonitor has both
            certManager: {issuerRef: {kind: Issuer}}          | /certManager/issuerRef
            certManager: {clients: true, dnsNames: [a.org]}   | certManager.dnsNames lacks demo-roster.infra.svc
            auth: {kubernetes: {enabled: true}}               | auth.kubernetes.applications is empty
            auth: {kubernetes: {applications: ['a/*=b:c']}}   | /auth/kubernetes/applications/0
            auth: {kubernetes: {issuer: 'http://cluster'}}    | /auth/kubernetes/issuer
            auth: {oidc: {enabled: true}}                     | auth.oidc.issuer is empty
            auth: {oidc: {enabled: true, issuer: 'https://a'}}                    | auth.oidc needs clientId
            auth: {oidc: {enabled: true, issuer: 'https://a', audience: b, scope: [c]}} | auth.oidc.clientId is empty
            auth: {oidc: {clientSecret: sesame}}              | 'clientSecret' not allowed
            auth: {ldap: {enabled: true}}                     | auth.ldap.urls is empty
            auth: {ldap: {enabled: true, urls: ['ldaps://a'], readerDn: b}}       | one of readerDn and existingSecret
            ingress: {enabled: true}                          | ingress.hosts is empty
            httpRoute: {enabled: true}                        | httpRoute.parentRefs is empty
            {httpRoute: {enabled: true, parentRefs: [{name: a}]}, certManager: {clients: true}} | caCertificateRefs is empty
            ingress: {enabled: true, hosts: [{host: a.org}]}  | trustedProxies is empty
            httpRoute: {enabled: true, parentRefs: [{name: a}]}                   | trustedProxies is empty
            {trustedProxies: [10.1.0.0/24], extraEnv: [{name: SERVER_FORWARDHEADERSSTRATEGY, value: native}]} | strategy is native
            {trustedProxies: [10.1.0.0/24], properties: {server.forward-headers-strategy: framework}} | strategy is framework
            trustedProxies: [ingress.example.org]             | /trustedProxies/0
            protocolService: {enabled: true}                  | protocols is empty
            service: {externalTrafficPolicy: Local}           | needs service.type NodePort or LoadBalancer
            service: {loadBalancerSourceRanges: [10.0.0.0/8]} | needs service.type LoadBalancer
            extraVolumes: [{emptyDir: {}}]                    | /extraVolumes/0
            {certManager: {members: true}, tls: {existingSecret: a}}              | keep one of them
            {certManager: {clients: true}, service: {tlsSecret: a}}               | keep one of them
            {properties: {a: b}, secretProperties: {a: {name: b, key: c}}}        | a is in properties and in secretProperties
            """)
    void refuses(String values, String reason) {
        assertThatThrownBy(() -> Chart.render(values)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void schemaAndValuesNameTheSameAndEveryValueHasAComment() throws IOException {
        compare(SCHEMA, VALUES, "\n" + Files.readString(Chart.FOLDER.resolve("values.yaml")), "");
    }

    /** Compares a group of values, whose lines have an indent, and the groups within it. */
    private static void compare(Manifest schema, Manifest values, String text, String indent) {
        var described = names(schema.map("properties"));
        if (indent.isEmpty()) {
            assertThat(described.remove("enabled")).as("a parent's condition, which has no default").isTrue();
        }
        assertThat(described).isEqualTo(names(values.content()));
        for (var name : names(values.content())) {
            var line = "\n" + indent + name + ":";
            var member = new Manifest(schema.map("properties." + name));
            if (member.find("properties") == null || names(values.get(name)).isEmpty()) {
                assertThat(text).containsPattern("\n" + indent + "# .*" + line);
            } else {
                // A group needs no comment of its own.
                var group = text.substring(text.indexOf(line + "\n") + line.length())
                        .replaceFirst("(?s)\n" + indent + "\\S.*", "");
                compare(member, new Manifest(values.map(name)), group, indent + "  ");
            }
        }
    }

    private static TreeSet<String> names(@Nullable Object group) {
        var names = new TreeSet<String>();
        if (group instanceof Map<?, ?> map) {
            map.keySet().forEach(name -> names.add(name.toString()));
        }
        return names;
    }

    private static Manifest read(String file) {
        try {
            return Chart.parse(Files.readString(Chart.FOLDER.resolve(file))).getFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
