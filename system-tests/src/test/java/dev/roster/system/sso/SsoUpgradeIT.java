package dev.roster.system.sso;

import static dev.roster.system.directory.DirectoryServer.PASSWORD;
import static dev.roster.system.directory.Visitor.DENIED;
import static dev.roster.system.directory.Visitor.basic;
import static dev.roster.system.sso.Providers.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.directory.Visitor;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Upgrades the last release, which is set up by its own manual, and rolls back to it. */
@Tag("long")
class SsoUpgradeIT {
    private static final ReleasedServer RELEASE = ReleasedServer.last();

    @TempDir
    private Path folder;
    private final RosterProcessBuilder settings = RosterProcess.builder().serverJar(RELEASE.jar())
            .property("roster.cluster.finalize-after", "1h");
    @AutoClose
    private final RosterProcess server = settings.build();
    @AutoClose
    private final Visitor api = new Visitor(server);
    @AutoClose
    private final Visitor ldapSession = new Visitor(server);
    @AutoClose
    private final Visitor oidcSession = new Visitor(server);
    @AutoClose
    private Providers providers;
    private String admin;
    private String leaver;

    @BeforeEach
    void startTheRelease() throws Exception {
        Process git = new ProcessBuilder("git", "show", RELEASE + ":" + Providers.MANUAL).start();
        providers = new Providers(folder, new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        providers.start();
        providers.register(List.of(server.address()));
        leaver = providers.addLdapUser("leo");
        providers.ldap.addGroup("editors", "Groups", providers.addLdapUser("Ann"), providers.addLdapUser("bob"),
                providers.addLdapUser("test user"), leaver);
        providers.addOidcUser("ann", List.of("editors"));
        providers.configure(settings);
        admin = api.issueToken(basic("admin", server.restart().adminPassword()));
        Review.grant(api, admin, "editors", Review.EDITOR);
        Review.require(api, admin);
    }

    @Test
    void keepsPeopleTokensAndReviewsThroughAnUpgradeAndARollback() throws Exception {
        String author = api.issueToken(basic("ann", PASSWORD));
        String reviewer = api.issueToken(basic("bob", PASSWORD));
        String leaversToken = api.issueToken(basic("leo", PASSWORD));
        Review inReview = Review.request(api, author, "orders", 0, "a: 1");
        Review approved = Review.request(api, author, "billing", 0, "a: 1");
        Visitor.json(approved.act(reviewer, "approve"));
        ldapSession.signIn("bob", PASSWORD);
        Providers.signIn(oidcSession, "ann");
        List<String> ann = List.of(author, basic("ann", PASSWORD), providers.bearer("ann"));
        List<JsonNode> before = identities(ann);
        assertThat(before.toString()).contains("ann@ldap", "ann@sso", "shop", "editor");

        server.stop();
        providers.ldap.delete(leaver);
        settings.ownServerJar();
        server.restart();

        SOON.alias("stored tokens follow the directory").until(() -> api.identity(leaversToken), DENIED::equals);
        assertThat(identities(ann)).zipSatisfy(before, (now, then) -> {
            assertThat(now.properties()).containsAll(then.properties());
            assertThat(now.toString()).contains("\"secrets\":false", "\"secretNamespaces\":[]");
        });
        assertThat(List.of(ldapSession.isSignedIn(), oidcSession.isSignedIn())).containsOnly(true);
        for (String credentials : ann) {
            assertThat(inReview.act(credentials, "approve").statusCode()).as("the author's approval").isEqualTo(409);
        }
        assertThat(approved.act(author, "publish").body()).contains("\"published\"");
        inReview.approveAndPublish(reviewer);
        assertThat(api.call("GET", "/tokens", basic("ann", PASSWORD), "").required("items")).hasSize(1);

        rollBackAfterAUserWithASpaceHasWorked(reviewer);
        assertThat(identities(ann)).isEqualTo(before);
    }

    private void rollBackAfterAUserWithASpaceHasWorked(String reviewer) throws Exception {
        String token = api.issueToken(basic("test user", PASSWORD));
        api.signIn("test user", PASSWORD);
        assertThat(api.account().body()).contains("test user@ldap");
        Review review = Review.request(api, token, "stock", 0, "a: 1");
        List<String> tokens = tokenIds();

        server.stop();
        settings.serverJar(RELEASE.jar());
        server.restart();

        assertThat(tokenIds()).hasSizeGreaterThan(4).isEqualTo(tokens);
        assertThat(api.identity(api.issueToken(basic("bob", PASSWORD)))).isEqualTo("bob@ldap editor");
        SOON.alias("the last entries are chained").untilAsserted(
                () -> assertThat(api.call("GET", "/audit", admin, "").toString()).contains("test user@ldap"));
        assertThat(api.identity(token)).isEqualTo("test user@ldap editor");
        review.approveAndPublish(reviewer);
    }

    private List<String> tokenIds() throws IOException, InterruptedException {
        return api.call("GET", "/tokens", admin, "").findValuesAsString("id");
    }

    private List<JsonNode> identities(List<String> credentials) throws IOException, InterruptedException {
        List<JsonNode> identities = new ArrayList<>();
        for (String authorization : credentials) {
            identities.add(api.call("GET", "/identity", authorization, ""));
        }
        return identities;
    }
}
