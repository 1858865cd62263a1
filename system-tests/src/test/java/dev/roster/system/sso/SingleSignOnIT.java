package dev.roster.system.sso;

import static dev.roster.system.directory.DirectoryServer.BASE;
import static dev.roster.system.directory.DirectoryServer.PASSWORD;
import static dev.roster.system.directory.Visitor.DENIED;
import static dev.roster.system.directory.Visitor.basic;
import static dev.roster.system.sso.Providers.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.roster.system.JavaProcess;
import dev.roster.system.directory.Visitor;
import dev.roster.test.RosterProcess;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a larger company brings to one server. {@code -Droster.server.jar} selects another, such as that of a release. */
@Tag("long")
class SingleSignOnIT {
    private static final List<String> EDITORS = List.of("editors");

    @TempDir
    private static Path folder;
    @AutoClose
    private static Providers providers;
    @AutoClose
    private static RosterProcess server;
    private static String admin;

    @AutoClose
    private final Visitor visitor = new Visitor(server);

    @BeforeAll
    static void start() throws Exception {
        providers = new Providers(folder, Files.readString(Providers.MANUAL));
        providers.start("Command line");
        providers.registerCommandLine();
        server = providers.configure(RosterProcess.builder()).build();
        providers.register(List.of(server.address()));
        try (Visitor api = new Visitor(server.start().awaitReady())) {
            admin = api.issueToken(basic("admin", server.adminPassword()));
            Review.grant(api, admin, "editors", Review.EDITOR);
            Review.require(api, admin);
        }
    }

    @Test
    void letsNoAuthorApproveThroughASecondProviderOrAfterARename() throws Exception {
        String eve = providers.addOidcUser("eve", EDITORS);
        providers.ldap.addGroup("editors", "Groups", providers.addLdapUser("eve"));
        Review first = Review.request(visitor, providers.bearer("eve"), "orders", 0, "a: 1");
        Review second = Review.request(visitor, providers.bearer("eve"), "billing", 0, "a: 1");

        HttpResponse<String> byLdap = first.act(basic("eve", PASSWORD), "approve");
        providers.rename(eve, "eve.married");
        String renamed = providers.bearer("eve.married");
        HttpResponse<String> afterRename = second.act(renamed, "approve");

        assertThat(List.of(byLdap, afterRename)).extracting(HttpResponse::statusCode)
                .as("own approvals by LDAP and after a rename").containsExactly(409, 409);
        assertThat(List.of(byLdap.body(), afterRename.body())).allMatch(body -> body.contains("eve@sso"));
        assertThat(second.act(renamed, "publish").statusCode()).isEqualTo(409);

        providers.addOidcUser("eve", EDITORS);
        String namesake = providers.bearer("eve");
        assertThat(visitor.identity(namesake)).matches("eve\\+\\p{XDigit}+@sso editor");
        second.approveAndPublish(namesake);
    }

    @Test
    void signsInToTheConsoleWith150Groups() throws Exception {
        List<String> groups = Providers.groupIds(150);
        providers.addOidcUser("gina", groups);
        visitor.call("PUT", "/groups/" + groups.getLast(), admin, "{\"role\": \"reader\"}");
        assertThat(visitor.identity(providers.bearer("gina"))).isEqualTo("gina@sso reader");

        assertThatCode(() -> Providers.signIn(visitor, "gina")).as(server::logTail).doesNotThrowAnyException();

        assertThat(visitor.account().body()).contains("<dd>Reader</dd>");
    }

    @Test
    void endsTheSessionAndTokenOfAnAdminWhoIsRemovedFromTheDirectory() throws Exception {
        String leo = providers.addLdapUser("leo");
        providers.ldap.addGroup("platform", "Groups", leo);
        visitor.call("PUT", "/groups/platform", admin, "{\"role\": \"admin\"}");
        String token = visitor.issueToken(basic("leo", PASSWORD));
        visitor.signIn("leo", PASSWORD);
        assertThat(visitor.isSignedIn()).isTrue();
        assertThat(visitor.identity(token)).isEqualTo("leo@ldap admin");

        providers.ldap.delete(leo);

        SOON.until(() -> visitor.identity(basic("leo", PASSWORD)), DENIED::equals);
        assertThat(visitor.send("PUT", "/users/successor", token,
                "{\"role\": \"admin\", \"password\": \"" + PASSWORD + "\"}").statusCode())
                .as("the leaver's token creates a local admin").isEqualTo(401);
        assertThat(visitor.isSignedIn()).isFalse();
        SOON.untilAsserted(() -> assertThat(visitor.send("GET", "/audit?action=account.left", admin, "").body())
                .contains("leo@ldap"));
    }

    @Test
    void finishesTwoSignInsThatBeganTogether() throws Exception {
        providers.addOidcUser("tom", EDITORS);
        HttpResponse<String> firstTab = Providers.beginSignIn(visitor, "/console/account");
        HttpResponse<String> secondTab = Providers.beginSignIn(visitor, "/console/ns/shop/changes");

        List<HttpResponse<String>> pages = List.of(Providers.finishSignIn(visitor, firstTab, "tom"),
                Providers.finishSignIn(visitor, secondTab, "tom"));

        assertThat(pages).as(() -> pages.stream().map(page -> page.uri() + Visitor.text(page)).toList().toString())
                .extracting(page -> page.statusCode() + " " + page.uri().getPath())
                .containsExactly("200 /console/account", "200 /console/ns/shop/changes");
    }

    /** By default slapd returns 500 entries, the oldest first. */
    @Test
    void keepsTheGrantsOfAUserIn601LdapGroups() throws Exception {
        String mia = providers.addLdapUser("mia");
        providers.ldap.apply(IntStream.rangeClosed(1, 601).mapToObj(number -> """
                dn: cn=team-%d,ou=Groups,%s
                changetype: add
                objectClass: groupOfNames
                member: %s
                """.formatted(number, BASE, mia)).collect(Collectors.joining("\n")));
        visitor.call("PUT", "/groups/team-1", admin, "{\"role\": \"reader\"}");
        visitor.call("PUT", "/groups/team-601", admin, "{\"role\": \"editor\"}");

        assertThat(visitor.identity(basic("mia", PASSWORD))).isEqualTo("mia@ldap editor");
        assertThat(visitor.identity(visitor.issueToken(basic("mia", PASSWORD)))).isEqualTo("mia@ldap editor");
        visitor.signIn("mia", PASSWORD);
        assertThat(visitor.account().body()).contains("<dd>Editor</dd>");
    }

    @Test
    void signsInOnTheCommandLineWithABrowserAndRefreshesTheGroups(@TempDir Path home) throws Exception {
        String user = providers.addOidcUser("cleo", EDITORS);
        RosterCommand roster = RosterCommand.install(home);
        try (JavaProcess login = roster.start("login", "--sso", "--url=" + server.address(), "--namespace=shop")) {
            String address = RosterCommand.awaitOutput(login, "(http\\S+state=\\S+)\n").group(1);
            assertThat(Providers.finishSignIn(visitor, visitor.open(address), "cleo").statusCode()).isEqualTo(200);
            assertThat(login.awaitExit()).as(login::output).isZero();
            assertThat(login.output()).contains("Signed in as cleo@sso");
        }
        assertThat(roster.run(4, "config", "set", "cart", "a=1", "--create")).contains("waiting for review");

        providers.admin("DELETE",
                user + "/groups/" + providers.admin("GET", user + "/groups", Map.of()).at("/0/id").asString(),
                Map.of());
        SOON.pollInterval(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(roster.run(1, "config", "get", "cart")).contains("is needed"));

        assertThat(providers.admin("GET", user + "/sessions", Map.of()).toString()).contains("roster-cli");
        roster.run(0, "logout");
        assertThat(providers.admin("GET", user + "/sessions", Map.of()).toString()).doesNotContain("roster-cli");
    }

    @Test
    void signsInOnTheCommandLineWithADeviceCodeAndWorksAsAnOwner(@TempDir Path home) throws Exception {
        List<String> groups = Providers.groupIds(200);
        providers.addOidcUser("dave", groups);
        Review.grant(visitor, admin, groups.getLast(),
                "{\"role\": \"editor\", \"kind\": \"owner\", \"name\": \"stock\"}");
        RosterCommand roster = RosterCommand.install(home);
        try (JavaProcess login = roster.start("login", "--device", "--url=" + server.address(), "--namespace=shop")) {
            MatchResult prompt = RosterCommand.awaitOutput(login, "open (\\S+) and enter the code (\\S+)\n");
            HttpResponse<String> form = visitor.submit(visitor.open(prompt.group(1)), "device_user_code",
                    Map.of("device_user_code", prompt.group(2)));
            visitor.submit(Providers.finishSignIn(visitor, form, "dave"), "accept", Map.of("accept", "Yes"));
            assertThat(login.awaitExit()).as(login::output).isZero();
            assertThat(login.output()).contains("Signed in as dave@sso");
        }
        assertThat(roster.run(4, "config", "set", "stock", "a=1", "--create")).contains("waiting for review");
        assertThat(roster.run(1, "config", "set", "payments", "a=1", "--create")).contains("is needed");

        visitor.call("PUT", "/blocks/dave@sso", admin, "{\"reason\": \"Left\"}");
        assertThat(roster.run(1, "config", "list")).contains("is blocked");
    }

    @Test
    void letsAnAdminEndOneSessionOfAnOidcUser() throws Exception {
        providers.addOidcUser("sam", EDITORS);
        Providers.signIn(visitor, "sam");
        JsonNode sessions = visitor.call("GET", "/console-sessions?user=sam@sso", admin, "").required("items");
        assertThat(sessions).hasSize(1);
        try (Visitor phone = new Visitor(server)) {
            Providers.signIn(phone, "sam");

            visitor.call("DELETE", "/console-sessions/" + sessions.at("/0/id").asString(), admin, "");

            assertThat(visitor.isSignedIn()).isFalse();
            assertThat(phone.isSignedIn()).isTrue();
        }
    }
}
