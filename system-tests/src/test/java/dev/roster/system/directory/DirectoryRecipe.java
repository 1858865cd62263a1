package dev.roster.system.directory;

import static dev.roster.system.directory.DirectoryServer.BASE;
import static dev.roster.system.directory.DirectoryServer.PASSWORD;
import static dev.roster.system.directory.DirectoryServer.PATIENCE;
import static dev.roster.system.directory.Visitor.DENIED;
import static dev.roster.system.directory.Visitor.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What must hold for every directory, with a server that is configured by the manual's recipe. The group
 * {@code platform} has the role admin, and {@code company} the role reader. {@code -Droster.server.jar} selects another
 * server, such as that of a release.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DirectoryRecipe<D extends DirectoryServer> {
    private static final Path MANUAL = Path.of("../docs/operating/single-sign-on.md");

    D directory;
    RosterProcess server;
    Visitor api;
    String platform;

    abstract D newDirectory(Path folder);

    /** Returns the heading of the recipe in the manual. */
    abstract String heading();

    /** Returns the attribute with an entry's stable id. */
    abstract String idAttribute();

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        directory = newDirectory(folder);
        directory.start();
        for (String unit : List.of("Staff", "Guests", "Groups", "Lists")) {
            directory.add("ou=" + unit + "," + BASE, "objectClass: organizationalUnit");
        }
        platform = directory.addGroup("platform", "Groups", directory.addUser("eve", "Adams\\, Eve (R/D)", "Staff"));
        directory.addGroup("platform", "Lists", directory.addUser("gus", "Guest", "Guests"),
                directory.addUser("intern", "Intern", "Staff"));
        String team = directory.addGroup("team", "Groups", directory.addUser("nina", "Nina", "Staff"));
        String company = directory.addGroup("company", "Groups", directory.addGroup("division", "Groups", team));
        directory.modify(team, "add", "member", company);
        server = RosterProcess.builder().startTimeout(PATIENCE).build();
        startServer(server, recipe(heading()));
        api = new Visitor(server);
    }

    @AfterAll
    void stop() {
        try (DirectoryServer _ = directory; RosterProcess _ = server; Visitor _ = api) {
            // Closes those that were started.
        }
    }

    /** Returns the first YAML block below a heading of the manual. */
    static String recipe(String heading) throws IOException {
        Matcher block = Pattern.compile("(?s)\n### " + heading + "\n.*?```yaml\n(.*?)```")
                .matcher(Files.readString(MANUAL));
        assertThat(block.find()).as("%s has a recipe under %s", MANUAL, heading).isTrue();
        return block.group(1);
    }

    final void startServer(RosterProcess process, String yaml) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createTempFile(directory.folder, "roster", ".yaml"),
                directory.fillIn(yaml));
        process.start("spring.config.additional-location=file:" + file, "roster.security.ldap.recheck-after=1m")
                .awaitReady();
        try (Visitor admin = new Visitor(process)) {
            admin.call("PUT", "/groups/platform", basic("admin", process.adminPassword()), "{\"role\": \"admin\"}");
            admin.call("PUT", "/groups/company", basic("admin", process.adminPassword()), "{\"role\": \"reader\"}");
        }
    }

    final String identity(String name) throws IOException, InterruptedException {
        return api.identity(basic(name, PASSWORD));
    }

    @Test
    void signsInOnTheApiWithTheRoleOfAGroup() throws Exception {
        assertThat(identity("eve")).isEqualTo("eve@ldap admin");
        assertThat(identity("EVE@ldap")).isEqualTo("eve@ldap admin");
        assertThat(api.send("GET", "/users", basic("eve", PASSWORD), "").statusCode()).isEqualTo(200);
        assertThat(api.identity(basic("eve", "wrong"))).isEqualTo(DENIED);
        assertThat(api.identity(basic("eve", ""))).isEqualTo(DENIED);
        assertThat(identity("unknown")).isEqualTo(DENIED);
    }

    @Test
    void signsInAndOutInTheConsole() throws Exception {
        try (Visitor eve = new Visitor(server)) {
            assertThat(eve.signIn("eve", "wrong").statusCode()).isEqualTo(401);
            assertThat(eve.signIn("eve", PASSWORD).statusCode()).isEqualTo(200);
            assertThat(eve.account().body()).contains("eve@ldap", "<dd>Admin</dd>");
            assertThat(tokensOf("eve")).hasSize(1);

            eve.signOut();

            assertThat(eve.account().uri().getPath()).isEqualTo("/console/sign-in");
            assertThat(tokensOf("eve")).isEmpty();
        }
    }

    private List<JsonNode> tokensOf(String name) throws IOException, InterruptedException {
        return api.call("GET", "/tokens", basic(name, PASSWORD), "").required("items").valueStream()
                .filter(token -> token.required("user").asString().equals(name + "@ldap")).toList();
    }

    @Test
    void deniesAGuestOutsideThePeopleBase() throws Exception {
        assertThat(identity("gus")).isEqualTo(DENIED);
    }

    @Test
    void givesNoRightsForAGroupOfTheSameNameOutsideTheGroupsBase() throws Exception {
        assertThat(identity("intern")).isEqualTo("intern@ldap none");
        assertThat(api.send("GET", "/users", basic("intern", PASSWORD), "").statusCode()).isEqualTo(403);
    }

    @Test
    void followsNestedGroupsThroughACycle() throws Exception {
        assertThat(identity("nina")).isEqualTo("nina@ldap reader");
    }

    /** Takes a minute, the shortest {@code recheck-after}. */
    @Test
    void makesLoginsSessionsAndTokensFollowTheDirectory() throws Exception {
        try (Admin renamed = addAdmin("alba");
                Admin mover = addAdmin("mover");
                Admin disabled = addAdmin("disabled");
                Admin deleted = addAdmin("deleted");
                Admin replaced = addAdmin("replaced")) {
            directory.rename(renamed.dn(), "bianca", platform);
            directory.modify(platform, "delete", "member", mover.dn());
            directory.disable(disabled.dn());
            directory.delete(deleted.dn());
            directory.delete(replaced.dn());
            directory.addUser("replaced", "Successor", "Staff");

            for (Admin leaver : List.of(disabled, deleted, replaced)) {
                awaitIdentity(leaver.token(), DENIED);
                assertThat(leaver.session().isSignedIn()).as(leaver.dn()).isFalse();
            }
            awaitIdentity(basic("disabled", PASSWORD), DENIED);
            awaitIdentity(basic("deleted", PASSWORD), DENIED);
            assertThat(disabled.session().signIn("disabled", PASSWORD).statusCode()).isEqualTo(401);
            awaitIdentity(basic("replaced", PASSWORD), "replaced\\+\\p{XDigit}+@ldap none");

            awaitIdentity(mover.token(), "mover@ldap none");
            awaitIdentity(basic("mover", PASSWORD), "mover@ldap none");
            assertThat(mover.session().account().body()).contains("mover@ldap").doesNotContain("<dd>Admin</dd>");

            assertThat(api.identity(renamed.token())).isEqualTo("alba@ldap admin");
            assertThat(renamed.session().isSignedIn()).isTrue();
            assertThat(identity("bianca")).isEqualTo("bianca@ldap admin");
            JsonNode account = api.call("GET", "/accounts/alba@ldap", renamed.token(), "");
            assertThat(account.required("name").asString()).isEqualTo("bianca@ldap");
            assertThat(account.required("issuer").asString()).endsWith(idAttribute());
        }
        assertThat(server.log()).doesNotContain(PASSWORD);
    }

    /** A member of {@code platform} who has a token and a console session. */
    private record Admin(String dn, String token, Visitor session) implements AutoCloseable {
        @Override
        public void close() {
            session.close();
        }
    }

    private Admin addAdmin(String name) throws IOException, InterruptedException {
        String dn = directory.addUser(name, name, "Staff");
        directory.modify(platform, "add", "member", dn);
        Admin admin = new Admin(dn, api.issueToken(basic(name, PASSWORD)), new Visitor(server));
        admin.session().signIn(name, PASSWORD);
        assertThat(admin.session().account().body()).contains("<dd>Admin</dd>");
        return admin;
    }

    private void awaitIdentity(String authorization, String pattern) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(api.identity(authorization)).matches(pattern));
    }
}
