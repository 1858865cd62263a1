package dev.roster.system.sso;

import static dev.roster.system.directory.DirectoryServer.BASE;
import static dev.roster.system.directory.DirectoryServer.PASSWORD;
import static dev.roster.system.directory.DirectoryServer.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.console.Keycloak;
import dev.roster.system.directory.OpenLdap;
import dev.roster.system.directory.Visitor;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A realm of Keycloak and an OpenLDAP, set up by the recipes of a manual. All users have the same password. */
final class Providers implements AutoCloseable {
    static final Path MANUAL = Path.of("../docs/operating/single-sign-on.md");
    static final ConditionFactory SOON = await().pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(3));

    final OpenLdap ldap;
    private final Keycloak keycloak = Keycloak.shared();
    private final String realm = "staff-" + UUID.randomUUID();
    private final String manual;
    private final Path settings;

    Providers(Path folder, String manual) throws IOException {
        this.manual = manual;
        this.settings = folder.resolve("providers.yaml");
        this.ldap = new OpenLdap(Files.createDirectory(folder.resolve("ldap")));
    }

    /** Starts them, and writes the settings of the manual's sections on Keycloak, OpenLDAP and further topics. */
    void start(String... headings) throws IOException, InterruptedException {
        ldap.start();
        ldap.add("ou=Staff," + BASE, "objectClass: organizationalUnit");
        ldap.add("ou=Groups," + BASE, "objectClass: organizationalUnit");
        keycloak.admin("POST", "", json(Map.of("realm", realm, "enabled", true, "editUsernameAllowed", true,
                "accessTokenLifespan", 1800, "revokeRefreshToken", true)));
        Files.writeString(settings, Stream.concat(Stream.of("Keycloak", "OpenLDAP"), Stream.of(headings))
                .map(heading -> recipe(heading, "yaml")).collect(Collectors.joining("---\n")));
    }

    /** Gives a server those settings, and the shortest {@code recheck-after} that release 0.2.0 accepts. */
    RosterProcessBuilder configure(RosterProcessBuilder server) {
        return server.property("spring.config.additional-location", settings.toUri().toString())
                .property("roster.security.ldap.recheck-after", "1m").startTimeout(PATIENCE);
    }

    /** Imports the manual's client for these consoles. It also gets the password grant, for {@link #bearer}. */
    void register(List<URI> consoles) throws IOException, InterruptedException {
        ObjectNode client = (ObjectNode) JsonMapper.shared().readTree(recipe("Keycloak", "json"));
        client.put("secret", PASSWORD).put("directAccessGrantsEnabled", true);
        String path = URI.create(client.at("/redirectUris/0").asString()).getPath();
        client.remove("redirectUris");
        consoles.forEach(console -> client.withArrayProperty("redirectUris").add(console + path));
        admin("POST", "/clients", client);
    }

    /** Imports the manual's client for the command line. Its tokens last 30 s, so that a test sees a refresh. */
    void registerCommandLine() throws IOException, InterruptedException {
        ObjectNode client = (ObjectNode) JsonMapper.shared().readTree(recipe("Command line", "json"));
        client.withObjectProperty("attributes").put("access.token.lifespan", "30");
        admin("POST", "/clients", client);
    }

    private String recipe(String heading, String language) {
        Matcher block = Pattern.compile("(?s)\n#+ " + heading + "\n.*?```" + language + "\n(.*?)```").matcher(manual);
        assertThat(block.find()).as("the manual has %s under %s", language, heading).isTrue();
        return ldap.fillIn(block.group(1)).replace("https://sso.example.org/realms/staff", keycloak.issuer(realm));
    }

    /** Returns names like the ids that Entra ID sends for groups. */
    static List<String> groupIds(int count) {
        return Stream.generate(() -> UUID.randomUUID().toString()).limit(count).toList();
    }

    /** Adds a user and the missing groups to Keycloak, and returns the user's path for {@link #admin}. */
    String addOidcUser(String name, List<String> groups) throws IOException, InterruptedException {
        admin("POST", "/partialImport", Map.of("ifResourceExists", "SKIP", "groups",
                groups.stream().map(group -> Map.of("name", group, "path", "/" + group)).toList()));
        admin("POST", "/users", Map.of("username", name, "enabled", true, "firstName", name, "lastName", "Example",
                "email", UUID.randomUUID() + "@example.org", "groups", groups, "credentials",
                List.of(Map.of("type", "password", "value", PASSWORD))));
        return "/users/" + admin("GET", "/users?exact=true&username=" + name, Map.of()).at("/0/id").asString();
    }

    void rename(String user, String name) throws IOException, InterruptedException {
        admin("PUT", user, ((ObjectNode) admin("GET", user, Map.of())).put("username", name));
    }

    /** Adds a user to the directory, and returns the DN. */
    String addLdapUser(String name) throws IOException, InterruptedException {
        return ldap.addUser(name, name, "Staff");
    }

    /** Calls Keycloak's admin API, with a path below the realm. */
    JsonNode admin(String method, String path, Object body) throws IOException, InterruptedException {
        return keycloak.admin(method, "/" + realm + path, json(body));
    }

    /** Returns an {@code Authorization} header with a new access token of Keycloak. */
    String bearer(String name) throws IOException, InterruptedException {
        return "Bearer " + keycloak.tokens(realm, "grant_type=password&scope=openid&client_id=roster&client_secret="
                + PASSWORD + "&username=" + name + "&password=" + PASSWORD).required("access_token").asString();
    }

    /** Opens a page of the console while signed out, and returns Keycloak's form. */
    static HttpResponse<String> beginSignIn(Visitor browser, String path) throws IOException, InterruptedException {
        return browser.follow(browser.open(path), "Sign in with your organization");
    }

    /** Fills in Keycloak's form, and returns the page that the browser ends on. */
    static HttpResponse<String> finishSignIn(Visitor browser, HttpResponse<String> form, String name)
            throws IOException, InterruptedException {
        return browser.submit(form, "kc-form-login", Map.of("username", name, "password", PASSWORD));
    }

    static void signIn(Visitor browser, String name) throws IOException, InterruptedException {
        HttpResponse<String> page = finishSignIn(browser, beginSignIn(browser, "/console/account"), name);
        assertThat(Visitor.text(page)).as("the page after the sign-in").contains(name + "@sso");
    }

    private static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    @Override
    public void close() {
        ldap.close();
    }
}
