package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.IneffectiveSettings.Ignored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;

/** Settings in upper case are variables, the others arguments. */
class IneffectiveSettingsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVER  | --roster.git.allowed-url=https://git.example/                | Rename it to roster.git.allowed-urls
            SERVER  | --rooster.check.denied-addresses[0]=10.0.0.0/8               | roster.check.denied-addresses
            SERVER  | ROSTER_CHECK_DENY_ADDRESSES=10.0.0.0/8                       | roster.check.denied-addresses
            SERVER  | ROSTER_CONSOLE_ENABLE=false                                  | roster.console.enabled
            SERVER  | ROSTER_NOTIFICATIONS_RECEIVERS_OPS_NAMESPACE=shop            | receivers.ops.namespaces
            SERVER  | --roster.protocol.dns.service=a --roster.protocol.enabled=dns | roster.protocol.dns.services
            AGENT   | --roster.protocol.dns.service=a --roster.agent.dns=true      | roster.protocol.dns.services
            SERVER  | --roster.security.oidc.group=a=b --roster.security.oidc.issuer=https://id | oidc.groups
            SERVER  | ROSTER_SECURITY_LDAP_GROUPBASE=ou=a ROSTER_SECURITY_LDAP_URLS=ldaps://a | ldap.groups-base
            SERVER  | --server.ssl.client.auth=need --server.ssl.bundle=web        | server.ssl.client-auth
            SERVER  | --management.server.adress=::1 --management.server.port=7402 | management.server.address
            SERVER  | --roster.security.ldap.urls=ldaps://a,ldaps://eve:hush@b     | Remove them from the URL
            CONSOLE | --roster.console.server-url=https://eve:hush@a               | Remove them from the URL
            SERVER  | --roster.git.allowed-urls https://git.example/               | --name=value
            SERVER  | roster.git.allowed-urls=https://git.example/                 | --name=value
            SERVER  | SERVER_SSL_CLIENTAUTH=need SERVER_SSL_ENABLED=false SERVER_ADDRESS=0.0.0.0 | Switch TLS on
            CONSOLE | SERVER_SSL_CLIENTAUTH=need SERVER_SSL_ENABLED=false SERVER_ADDRESS=0.0.0.0 | Switch TLS on
            SERVER  | --server.ssl.trust-certificate=ca --server.ssl.bundle=web --server.ssl.client-auth=want | truststore
            SERVER  | --management.server.ssl.client-auth=need SERVER_ADDRESS=0.0.0.0 | management.server.port
            SERVER  | --server.tomcat.remoteip.internal-proxies=a --server.forward-headers-strategy=native SERVER_ADDRESS=0.0.0.0 | proxy
            """)
    void stopsTheStartIfARestrictionWouldBeIgnored(Program program, String settings, String fix) {
        assertThatExceptionOfType(StartRefusedException.class)
                .isThrownBy(() -> IneffectiveSettings.check(with(settings), program))
                .satisfies(refused -> assertThat(refused.action()).contains(fix));
    }

    /** The first setting is the one without effect. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVER  | --management.server.ssl.client-auth=need --server.ssl.client-auth=need --server.ssl.bundle=web SERVER_ADDRESS=0.0.0.0 | no port of its own
            SERVER  | --roster.clustr.member=hush                                  | Rename it to roster.cluster.member
            SERVER  | --roster.anything=hush                                       | no such property
            SERVER  | ROSTER_CLUSTER_COLOUR=hush                                   | no such property
            SERVER  | ROSTER_SECURITY_ADMINPASSWORD_FILE=hush                      | admin-password-file
            SERVER  | --roster.protocol.dns.service=hush                           | no such property
            SERVER  | --roster.console.enable=true                                 | no such property
            SERVER  | --roster.git.allowed-url=hush --roster.git.allowed-urls=a    | no such property
            SERVER  | --server.ssl.client-auth=need --server.ssl.enabled=false     | server.ssl.enabled is false
            SERVER  | --server.ssl.trust-certificate=hush --server.ssl.certificate=c | not asked for a certificate
            SERVER  | --server.ssl.enabled-protocols=hush --server.ssl.bundle=web  | bundle replaces it
            SERVER  | --server.ssl.trust-store=hush --server.ssl.bundle=web --server.ssl.client-auth=need --spring.ssl.bundle.pem.web.truststore.certificate=c | bundle replaces it
            SERVER  | --server.ssl.key-store=hush --server.ssl.certificate=c       | certificate replaces it
            SERVER  | --management.server.ssl.bundle=hush                          | no port of its own
            SERVER  | --server.tomcat.threads.max=1                                | Jetty
            SERVER  | --spring.security.user.password=hush                         | its own users
            SERVER  | --roster.console.session-timeout=1h --roster.console.enabled=false | enabled is false
            SERVER  | --roster.console.oidc.client-secret=hush                     | oidc.issuer is not set
            SERVER  | --roster.console.ssl-bundle=hush                             | server-url does not use HTTPS
            SERVER  | --roster.security.admin-password-file=hush --roster.security.enabled=false | security is off
            SERVER  | --roster.protocol.anonymous-role=reader --roster.security.enabled=false | security is off
            SERVER  | --roster.security.oidc.name-claim=hush                       | oidc.issuer is not set
            SERVER  | --roster.security.kubernetes.secret-namespaces=hush          | kubernetes.issuer is not set
            SERVER  | ROSTER_SECURITY_LDAP_PEOPLE_BASE=hush                        | ldap.urls is not set
            SERVER  | --roster.security.certificate.secret-namespaces=hush         | applications is not set
            SERVER  | --roster.cluster.join-token=hush                             | opens no member port
            SERVER  | --roster.cluster.expected-members=3                          | members-from is not set
            SERVER  | --roster.cluster.discovery.user=hush --roster.cluster.members-from=dns-srv:a.b | not a discovery URL
            SERVER  | --roster.cluster.discovery.ssl-bundle=hush --roster.cluster.members-from=http://a/b | HTTPS
            SERVER  | --roster.deployment.pod-uid=hush                             | joins-by-itself is false
            SERVER  | --roster.protocol.max-connections=5                          | protocol.enabled is not set
            SERVER  | --roster.protocol.dns.networks=hush --roster.protocol.enabled=etcd | does not name dns
            SERVER  | --roster.protocol.anonymous-networks=hush --roster.protocol.enabled=dns | dns.networks
            SERVER  | --roster.protocol.anonymous-networks=hush --roster.protocol.enabled=etcd | role is none
            SERVER  | --roster.protocol.config.encrypt-salt=hush --roster.protocol.enabled=config | encrypt-key
            SERVER  | --roster.agent.port=1                                        | only the agent
            SERVER  | --roster.audit.syslog.ssl-bundle=hush --roster.audit.syslog.receiver=tcp://a | does not use TLS
            SERVER  | --roster.backup.keep=3                                       | backup.to is not set
            SERVER  | --roster.backup.s3.session-token=hush --roster.backup.to=a   | is a folder
            SERVER  | --roster.backup.s3.ca-file=hush --roster.backup.to=s3://a --roster.backup.s3.endpoint=http://a | HTTPS
            SERVER  | --roster.federation.broken-after=1m                          | no data center
            SERVER  | --roster.lease.hold-back.window=1m --roster.lease.hold-back.enabled=false | enabled is false
            SERVER  | --roster.notifications.console-url=hush                      | receivers is not set
            SERVER  | --roster.tracing.sampling=0.5                                | endpoint is not set
            SERVER  | --roster.tracing.ssl-bundle=hush --roster.tracing.endpoint=http://a | HTTPS
            AGENT   | --roster.check.denied-addresses=hush                         | the agent does not read it
            AGENT   | --server.ssl.bundle=hush                                     | the agent does not read it
            AGENT   | --roster.protocol.dns.networks=hush                          | agent.dns is false
            AGENT   | --roster.agent.ca-file=hush --roster.agent.servers=http://a  | HTTPS
            AGENT   | --roster.agent.namespace=hush                                | renders nothing
            CONSOLE | --roster.security.oidc.issuer=hush                           | only roster.console
            """)
    void warnsWithNameAndReasonButNoValue(Program program, String settings, String reason) {
        assertThat(IneffectiveSettings.find(with(settings), program)).singleElement().satisfies(ignored -> {
            assertThat(ignored.stopsStart()).isFalse();
            assertThat(ignored.message()).startsWith(settings.replaceAll("^--|=.*", "") + " is set, and has no effect");
            assertThat(ignored.message() + ignored.action()).contains(reason).doesNotContain("hush");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVER  | ROSTER_PORT=tcp://10.0.0.1:7400 ROSTER_SERVICE_HOST=10.0.0.1 ROSTER_SERVICE_PORT_HTTP=7400
            SERVER  | ROSTER_CONSOLE_PORT=tcp://10.0.0.1:80 ROSTER_CONSOLE_SERVICE_HOST=a ROSTER_AGENT_PORT_80_TCP_ADDR=a
            SERVER  | ROSTER_DATA=a ROSTER_URL=a ROSTER_TOKEN=a ROSTER_SETTINGS=a ROSTER_PASSWORD_FILE=a ROSTER_CLIENT_TOKEN=a
            SERVER  | ROSTER_DATA_DIR=a ROSTER_CHECK_DENIED_ADDRESSES_0=a --roster.watch.maxStreams=5 --roster.tracing=
            SERVER  | ROSTER_NOTIFICATIONS_RECEIVERS_OPS_URLFILE=a --roster.federation.follows[0].urls[1]=a
            SERVER  | --roster.protocol.enabled=DNS --roster.protocol.consul.datacenter=a --roster.protocol.dns.service-ttl[a.*]=1s
            SERVER  | --roster.protocol.port-offset=10 --roster.cluster.members=a=h:1 --roster.cluster.join-token-file=a
            SERVER  | SERVER_SSL_CLIENT_AUTH=need SERVER_SSL_CERTIFICATE=a SERVER_SSL_TRUSTCERTIFICATE=a
            AGENT   | SERVER_ADDRESS=0.0.0.0 ROSTER_DATADIR=a --roster.agent.dns=true --roster.protocol.dns.port=53
            CONSOLE | --roster.console.server-url=https://a --roster.console.ssl-bundle=a
            """)
    void isSilentAboutWhatTakesEffectOrIsForOtherPrograms(Program program, String settings) {
        assertThat(IneffectiveSettings.find(with(settings), program)).isEmpty();
    }

    @Test
    void isSilentAboutTheVariablesOfTheComposeFile() throws IOException {
        String variables = Pattern.compile("(?m)^ +((?:ROSTER|SERVER)_\\w+): (\\S+)")
                .matcher(Files.readString(Path.of("../docker/compose.yaml"))).results()
                .map(found -> found.group(1) + "=" + found.group(2)).collect(Collectors.joining(" "));

        assertThat(variables).contains("ROSTER_CLUSTER_TLS_CA");
        assertThat(IneffectiveSettings.find(with(variables), Program.SERVER)).isEmpty();
    }

    @Test
    void isSilentAboutTheVariablesOfTheChart() {
        String alone = "SERVER_ADDRESS=0.0.0.0 SERVER_PORT=7400 ROSTER_DATADIR=a ROSTER_SECRETS_MASTERKEYFILE=a"
                + " ROSTER_SECURITY_ADMINPASSWORDFILE=a ROSTER_CLUSTER_MEMBER=a SERVER_SSL_CERTIFICATE=a"
                + " SERVER_SSL_CERTIFICATEPRIVATEKEY=a ROSTER_PROTOCOL_ENABLED=etcd ROSTER_PROTOCOL_ETCD_PORT=1"
                + " ROSTER_PROTOCOL_ADVERTISEDHOST=a ROSTER_TRACING_ENDPOINT=http://a";
        String clustered = alone + " ROSTER_CLUSTER_DEPLOYEDREVISION=a ROSTER_DEPLOYMENT_PODUID=a"
                + " ROSTER_CLUSTER_MEMBERS=a=h:1 ROSTER_CLUSTER_JOINSBYITSELF=true ROSTER_CLUSTER_BINDADDRESS=0.0.0.0"
                + " ROSTER_CLUSTER_PORT=1 ROSTER_CLUSTER_TLS_CERTIFICATE=a ROSTER_CLUSTER_TLS_PRIVATEKEY=a"
                + " ROSTER_CLUSTER_TLS_CA=a";

        assertThat(IneffectiveSettings.find(with(alone), Program.SERVER)).isEmpty();
        assertThat(IneffectiveSettings.find(with(clustered), Program.SERVER)).isEmpty();
    }

    @Test
    void knowsEveryPropertyOfTheReference() throws IOException {
        String reference = Files.readString(Path.of("../docs/reference/properties.md"));
        List<String> documented = Pattern.compile("(?m)^\\| `(roster\\.[^`]+)` \\| `")
                .matcher(reference.substring(0, reference.indexOf("generated: registry-client-starter"))).results()
                .map(row -> row.group(1)).toList();

        assertThat(PropertyNames.types().keySet().stream().map(name -> name.replaceFirst("\\.\\*.*", "")))
                .hasSameElementsAs(documented);
    }

    @Test
    void namesAllSettingsWithTheSameReasonAtOnce() {
        assertThat(IneffectiveSettings.find(with("--roster.backup.keep=1 ROSTER_BACKUP_KEEPFOR=1d"), Program.SERVER))
                .extracting(Ignored::message).containsExactly("roster.backup.keep, ROSTER_BACKUP_KEEPFOR are set, and"
                        + " have no effect: roster.backup.to is not set.");
    }

    /** Returns the settings above the server's built-in defaults. */
    static ConfigurableEnvironment with(String settings) {
        List<String> arguments = new ArrayList<>();
        Map<String, Object> variables = new HashMap<>();
        for (String setting : settings.split(" ", -1)) {
            if (Character.isUpperCase(setting.charAt(0))) {
                variables.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
            } else {
                arguments.add(setting);
            }
        }
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addLast(new SimpleCommandLinePropertySource(arguments.toArray(String[]::new)));
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
        try {
            new YamlPropertySourceLoader().load("defaults", new ClassPathResource("roster.yaml"))
                    .forEach(environment.getPropertySources()::addLast);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return environment;
    }
}
