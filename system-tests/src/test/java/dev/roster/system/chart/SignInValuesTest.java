package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.provider.ProviderProperties;
import dev.roster.server.settings.IneffectiveSettings;
import dev.roster.server.settings.KubernetesProperties;
import dev.roster.server.settings.LdapProperties;
import dev.roster.server.settings.OidcProperties;
import dev.roster.server.settings.Program;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What the values under {@code auth} render, bound to the server's own property classes. */
@ResourceLock(KubernetesApi.RESOURCE)
class SignInValuesTest {

    /** The chart sets these itself, from the secrets and tokens that it mounts. */
    private static final Set<String> FROM_FILES = Set.of("sslBundle", "tokenFile", "clientSecret", "readerPassword");

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void serviceAccountsAreVerifiedWithTheKeysOfTheApiServer() {
        var chart = Chart.render("""
                auth:
                  kubernetes:
                    enabled: true
                    audience: registry
                    applications: ["shop/orders=prod:orders", "lab/*=test:*"]
                    secretNamespaces: [prod]
                """);

        var bound = chart.bind("roster.security.kubernetes", KubernetesProperties.class);

        assertThat(bound.issuer()).hasToString("https://kubernetes.default.svc.cluster.local");
        assertThat(bound.keysUri()).hasToString("https://kubernetes.default.svc/openid/v1/jwks");
        assertThat(bound.audience()).containsExactly("registry");
        assertThat(bound.applications()).hasToString("[shop/orders=prod:orders, lab/*=test:*]");
        assertThat(bound.secretNamespaces()).containsExactly("prod");
        assertThat(
                sourceOf(chart, String.valueOf(bound.tokenFile())).text("projected.sources.0.serviceAccountToken.path"))
                .isEqualTo("token");
        assertThat(trustOf(chart, String.valueOf(bound.sslBundle())).text("projected.sources.1.configMap.name"))
                .isEqualTo("kube-root-ca.crt");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://kubernetes.default.svc                     | auto      | true
            https://oidc.eks.eu-west-1.amazonaws.com/id/ABC    | auto      | false
            https://kubernetes.default.example.org             | auto      | false
            https://api.example.org:6443                       | apiServer | true
            https://kubernetes.default.svc                     | issuer    | false
            """)
    void mountsATokenOnlyForTheApiServer(String issuer, String keysFrom, boolean mounted) {
        var chart = Chart.render("auth: {kubernetes: {enabled: true, applications: ['a/b=c:d'], issuer: '" + issuer
                + "', keysFrom: " + keysFrom + "}}");

        var bound = chart.bind("roster.security.kubernetes", KubernetesProperties.class);

        assertThat(bound.issuer()).hasToString(issuer);
        assertThat(new Object[]{bound.keysUri(), bound.tokenFile(), bound.sslBundle()})
                .allMatch(setting -> (setting != null) == mounted);
        assertThat(chart.statefulSet().toString().contains("serviceAccountToken=")).isEqualTo(mounted);
    }

    @Test
    void oidcConfiguresTheServerAndTheConsole() {
        var chart = ValueSet.SINGLE_SIGN_ON.render();

        var server = chart.bind("roster.security.oidc", OidcProperties.class);
        var console = chart.bind("roster.console.oidc", ProviderProperties.class);

        assertThat(server).hasNoNullFieldsOrProperties();
        assertThat(server.firstIssuer()).hasToString("https://old.example.org");
        assertThat(server.audience()).containsExactly("roster");
        assertThat(server.groups()).hasSize(1);
        assertThat(server.cli()).isEqualTo(new OidcProperties.Cli("desktop", "open", List.of("openid", "groups"),
                List.of("prompt=login"), URI.create("http://localhost:8400/callback")));
        assertThat(console.issuer()).hasToString("https://sso.example.org").isEqualTo(server.issuer());
        assertThat(console.clientId()).isEqualTo("roster");
        assertThat(console.scope()).containsExactly("openid", "email");
        assertThat(console.authorizationParameters()).containsExactly("access_type=offline");
        assertThat(List.of(server.opaqueAccessTokens(), console.opaqueAccessTokens())).containsOnly(true);
        assertThat(console.sslBundle()).isEqualTo(server.sslBundle());
        assertThat(trustOf(chart, String.valueOf(server.sslBundle())).text("secret.secretName")).isEqualTo("sso-ca");
        assertThat(secretOf(chart, "roster.console.oidc.client-secret")).isEqualTo("sso client-secret");
    }

    @Test
    void oidcWithoutAClientIsForTheApiAlone() {
        var chart = Chart.render("auth: {oidc: {enabled: true, issuer: 'https://sso.example.org', audience: 'a,b'}}");

        assertThat(chart.bind("roster.security.oidc", OidcProperties.class).audience()).containsExactly("a", "b");
        assertThat(chart.environment().keySet()).noneMatch(name -> name.matches("(ROSTER_CONSOLE|SPRING)_.*"));
    }

    @Test
    void ldapHasItsPasswordInASecret() {
        var chart = ValueSet.SINGLE_SIGN_ON.render();

        var bound = chart.bind("roster.security.ldap", LdapProperties.class);

        assertThat(bound).hasNoNullFieldsOrPropertiesExcept("readerPassword");
        assertThat(bound.urls()).containsExactly("ldaps://a.example.org", "ldaps://b.example.org");
        assertThat(bound.groups()).as("a DN's commas do not split the rule").hasSize(1);
        assertThat(bound.nestedGroups()).isTrue();
        assertThat(bound.recheckAfter()).hasMinutes(5);
        assertThat(trustOf(chart, String.valueOf(bound.sslBundle())).text("secret.secretName")).isEqualTo("ldap-ca");
        assertThat(secretOf(chart, "roster.security.ldap.reader-password")).isEqualTo("ldap bind");
    }

    @Test
    void everyPropertyOfAProviderIsAValue() throws IOException {
        var auth = Chart.parse(Files.readString(Chart.FOLDER.resolve("values.yaml"))).getFirst();

        Map.of(OidcProperties.class, "oidc", ProviderProperties.class, "oidc", LdapProperties.class, "ldap",
                KubernetesProperties.class, "kubernetes")
                .forEach((type, group) -> assertThat(type.getRecordComponents())
                        .extracting(RecordComponent::getName).filteredOn(name -> !FROM_FILES.contains(name))
                        .allSatisfy(name -> assertThat(auth.find("auth." + group + "." + name)).as("%s.%s", group, name)
                                .isNotNull()));
    }

    @Test
    void theServerIgnoresNoVariable() {
        var environment = new StandardEnvironment();
        var name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        for (var values : List.of(ValueSet.SINGLE_SIGN_ON, ValueSet.INGRESS)) {
            environment.getPropertySources().replace(name,
                    new SystemEnvironmentPropertySource(name, new HashMap<>(values.render().environment())));

            assertThat(IneffectiveSettings.find(environment, Program.SERVER)).as("%s", values).isEmpty();
        }
    }

    @Test
    void providersAreOffByDefault() {
        assertThat(Chart.render().environment().keySet())
                .noneMatch(name -> name.matches("(ROSTER_(SECURITY|CONSOLE)|SPRING)_.*"));
    }

    /** Returns the name and key of the secret from which the server reads a property. */
    private static String secretOf(Chart chart, String property) {
        var folder = chart.environment().getOrDefault("SPRING_CONFIG_IMPORT", "").replace("configtree:", "");
        return sourceOf(chart, folder + property).items("projected.sources").stream()
                .filter(source -> source.text("secret.items.0.path").equals(property))
                .map(source -> source.text("secret.name") + " " + source.text("secret.items.0.key")).findFirst()
                .orElseThrow();
    }

    /** Returns the volume with the certificate that an SSL bundle trusts. */
    private static Manifest trustOf(Chart chart, String bundle) {
        var location = chart.bind("spring.ssl.bundle.pem." + bundle + ".truststore.certificate", String.class);
        return sourceOf(chart, location.substring("file:".length()));
    }

    /** Returns the volume that provides a file of the server's container. */
    private static Manifest sourceOf(Chart chart, String file) {
        var path = Path.of(file);
        var mount = chart.container().items("volumeMounts").stream()
                .filter(one -> path.getParent().equals(Path.of(one.text("mountPath")))).findFirst().orElseThrow();
        var volume = chart.pod("roster").items("spec.volumes").stream()
                .filter(one -> one.text("name").equals(mount.text("name"))).findFirst().orElseThrow();
        assertThat(volume.toString()).contains("path=" + path.getFileName());
        return volume;
    }
}
