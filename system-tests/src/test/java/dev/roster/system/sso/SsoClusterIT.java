package dev.roster.system.sso;

import static dev.roster.system.directory.DirectoryServer.PASSWORD;
import static dev.roster.system.directory.Visitor.DENIED;
import static dev.roster.system.directory.Visitor.basic;
import static dev.roster.system.sso.Providers.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import dev.roster.system.console.Nginx;
import dev.roster.system.directory.Visitor;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three members behind nginx with TLS. The tests of leaving call each member directly, and print their times. */
@Isolated
@Tag("long")
class SsoClusterIT {
    private static final List<String> EDITORS = List.of("editors");
    private static final String ORDERS = Review.SHOP + "/configs/orders?consistency=linearizable";

    @TempDir
    private static Path folder;
    @AutoClose
    private static Providers providers;
    @AutoClose
    private static RosterCluster cluster;
    @AutoClose
    private static Nginx nginx;
    @AutoClose
    private static Visitor proxied;
    private static String admin;
    private static String editors;

    @AutoClose
    private final Access access = new Access(cluster.members());

    @BeforeAll
    static void start() throws Exception {
        Path program = Tools.require("nginx");
        providers = new Providers(folder, Files.readString(Providers.MANUAL));
        providers.start();
        editors = providers.ldap.addGroup("editors", "Groups", providers.addLdapUser("rita"));
        cluster = RosterCluster.start(3,
                member -> providers.configure(member).property("roster.http.trusted-proxies", "127.0.0.1")
                        .property("roster.security.ldap.recheck-after", "20s"));
        // The directory's certificate is for the same address.
        nginx = Nginx.withTls(program, folder, cluster.addresses(), providers.ldap.certificate(), providers.ldap.key());
        providers.register(Stream.concat(Stream.of(nginx.address()), cluster.addresses().stream()).toList());
        proxied = new Visitor(nginx.address(),
                HttpClient.newBuilder().sslContext(trusting(providers.ldap.certificate())));
        admin = "Bearer " + cluster.token();
        Review.grant(proxied, admin, "editors", Review.EDITOR);
        proxied.call("PUT", Review.SHOP + "/configs/orders", admin,
                "{\"format\": \"yaml\", \"content\": \"max-items: 10\"}");
        Review.require(proxied, admin);
    }

    /** Keycloak's tokens outlast a test, so that no expiry passes for a denial. */
    @BeforeEach
    void reset() throws Exception {
        cluster.members().stream().filter(member -> !member.isRunning()).forEach(RosterProcess::restart);
        providers.admin("PUT", "", Map.of("accessTokenLifespan", 1800));
    }

    @Test
    void letsAUserWith200GroupsEndAnOutageAsOnCallAfterAMemberStops() throws Exception {
        List<String> groups = Providers.groupIds(200);
        providers.addOidcUser("olga", groups);
        Review.grant(proxied, admin, groups.getLast(), "{\"role\": \"editor\", \"kind\": \"on_call\"}");
        Review.request(proxied, admin, "orders", 1, "max-items: 0").approveAndPublish(basic("rita", PASSWORD));
        assertThat(proxied.send("POST", Review.SHOP + "/config-undos", basic("rita", PASSWORD),
                "{\"versions\": {\"orders\": [2]}, \"emergency\": \"Orders fail\"}").statusCode())
                .as("an editor who is not on call").isEqualTo(403);
        Providers.signIn(proxied, "olga");

        String callback = nginx.requests().stream().filter(line -> line.contains("/provider/done")).toList().getLast();
        cluster.members().stream().filter(member -> callback.endsWith(member.address().getAuthority())).findAny()
                .orElseThrow().stop();
        cluster.awaitLeader();

        int before = nginx.requests().size();
        for (int i = 0; i < 6; i++) {
            assertThat(proxied.isSignedIn()).isTrue();
        }
        assertThat(nginx.requests().stream().skip(before).map(line -> line.replaceFirst(".* ", "")).distinct())
                .as("the members that served the session").hasSize(2);
        HttpResponse<String> preview = proxied.follow(proxied.open("/console/ns/shop/apps/orders/activity"), ">Undo<");
        HttpResponse<String> done = proxied.submit(preview, "Undo now", Map.of("reason", "Orders fail", "now", "true"));
        assertThat(Visitor.text(done)).contains("The undo is published");
        assertThat(done.uri()).hasScheme("https");
        assertThat(
                proxied.send("GET", Review.SHOP + "/emergency-publications?consistency=linearizable", admin, "").body())
                .contains("olga@sso", "Orders fail");
        assertThat(proxied.call("GET", ORDERS, providers.bearer("olga"), "").required("content").asString())
                .isEqualTo("max-items: 10");
    }

    @Test
    void deniesABlockedPersonOnEveryMemberAtBothProviders() throws Exception {
        addEditor("bob");
        providers.addOidcUser("bob", EDITORS);
        openAll("bob");

        access.assertEndedBy("block", api -> api.call("PUT", "/blocks/bob@sso", admin, "{\"reason\": \"Left\"}"));

        assertThat(proxied.send("GET", "/identity", providers.bearer("bob"), "").body()).contains("is blocked");
        assertThat(proxied.identity(basic("rita", PASSWORD))).isEqualTo("rita@ldap editor");
    }

    /** Roster learns of a deletion at Keycloak when the access token expires, here after a minute. */
    @Test
    void deniesADeletedPersonOnEveryMember() throws Exception {
        String entry = addEditor("leo");
        String withoutTokens = addEditor("pat");
        String user = providers.addOidcUser("leo", EDITORS);
        providers.admin("PUT", "", Map.of("accessTokenLifespan", 60));
        openAll("leo");
        access.api("LDAP password of a user without tokens", basic("pat", PASSWORD));

        access.assertEndedBy("deletion", _ -> {
            providers.ldap.delete(entry);
            providers.ldap.delete(withoutTokens);
            providers.admin("DELETE", user, Map.of());
        });

        assertThat(proxied.identity(basic("rita", PASSWORD))).isEqualTo("rita@ldap editor");
    }

    @Test
    void endsNoSessionOrTokenWhileTheDirectoryIsDown() throws Exception {
        addEditor("sue");
        String leaver = addEditor("lou");
        String leaversToken = proxied.issueToken(basic("lou", PASSWORD));
        access.console("LDAP session", browser -> browser.signIn("sue", PASSWORD));
        access.api("Roster token", proxied.issueToken(basic("sue", PASSWORD)));
        access.openStreams();

        providers.ldap.close();
        try {
            SOON.alias("the leader's lookups fail").until(() -> cluster.members().stream()
                    .anyMatch(member -> member.log().contains("The directory ldap is unavailable")));
            SOON.alias("recheck-after has passed").until(() -> proxied.identity(basic("sue", PASSWORD)), "503"::equals);
            access.assertAllWork();
        } finally {
            providers.ldap.resume();
        }

        providers.ldap.delete(leaver);
        SOON.alias("the lookups resume").until(() -> proxied.identity(leaversToken), DENIED::equals);
        assertThat(proxied.identity(basic("sue", PASSWORD))).isEqualTo("sue@ldap editor");
        access.assertAllWork();
    }

    private static String addEditor(String name) throws IOException, InterruptedException {
        String entry = providers.addLdapUser(name);
        providers.ldap.modify(editors, "add", "member", entry);
        return entry;
    }

    private void openAll(String name) throws Exception {
        access.console("OIDC session", browser -> Providers.signIn(browser, name));
        access.console("LDAP session", browser -> browser.signIn(name, PASSWORD));
        access.api("Roster token", proxied.issueToken(basic(name, PASSWORD)));
        access.api("LDAP password", basic(name, PASSWORD));
        access.api("Keycloak's token", providers.bearer(name));
    }

    private static SSLContext trusting(Path certificate) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            store.setCertificateEntry("proxy", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
