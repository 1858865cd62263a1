package dev.roster.server.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.DrainResult;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import dev.roster.server.ServerTest;
import dev.roster.server.cli.OperatorCommand;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.render.FileReport.Outcome;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that follow a real server. */
class RendererTest extends ServerTest {
    private static final String HOSTS = "<#list service('%s') as i>${i.host} </#list>";
    private static final String QUICK = "min-wait: 5ms\nsettle: 0s";

    private final String namespace = "render-" + UUID.randomUUID();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private DefinitionFolder folder;
    private RosterClient admin;

    @TempDir
    Path directory;

    @BeforeEach
    void connect() {
        folder = new DefinitionFolder(directory);
        admin = open(client(adminToken()).build());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    @Test
    void followsWhateverTheTemplateComesToRead() throws IOException {
        register("blue", "b1");
        register("green", "g1");
        admin.keys().put("live", "blue");
        admin.configs().create("site", new PublishRequest(ConfigFormat.YAML, "title: one", null));
        Path file = folder.define("f", "${properties('site').title} ${service(key('live'))[0].host}"
                + "<#list keys('x/') as k, v> ${k}=${v}</#list>", QUICK);
        start();
        awaitContent(file, "one b1");

        admin.keys().put("live", "green");
        awaitContent(file, "one g1");
        admin.configs().publish("site", 1, new PublishRequest(ConfigFormat.YAML, "title: two", null));
        admin.keys().put("x/a", "1");
        awaitContent(file, "two g1 a=1");
        admin.keys().delete("x/a");
        awaitContent(file, "two g1");

        await().atMost(PATIENCE).until(() -> gauge("roster.render.behind") == 0);
        await("blue is followed no more").atMost(PATIENCE)
                .until(() -> admin.registry().drain("blue", "b1", Duration.ZERO).subscribers() == 0);
    }

    @Test
    void followsTheKeysOfConsulAndEtcdV2() throws IOException {
        String consul = "/v1/kv/" + namespace;
        String etcd = "/v2/keys/" + namespace;
        put(Protocol.CONSUL, consul + "/a", "1");
        put(Protocol.ETCD, etcd + "/dir/b?value=2", "");
        Path file = folder.define("f", """
                ${consulKey('N/a', 'default')} ${etcd2Key('N/dir/b', 'default')} ${key('N/a', 'default')!'none'}\
                <#list consulKeys('N/', 'default') + etcd2Keys('/N/', 'default') as k, v> ${k}=${v}</#list>"""
                .replace("N", namespace), QUICK);
        Renderer renderer = start();
        awaitContent(file, "1 2 none a=1 dir/b=2");

        put(Protocol.CONSUL, consul + "/a", "3");
        put(Protocol.ETCD, etcd + "/dir/b?value=4", "");

        awaitContent(file, "3 4 none a=3 dir/b=4");
        await().atMost(PATIENCE).until(() -> renderer.reports().getFirst().text().contains("consulKey"));
    }

    @Test
    void anEmptyTemplateIsReported() throws Exception {
        folder.define("f", "");

        assertThat(Renderer.preview(folder.path(), admin, PATIENCE).getFirst().report().text())
                .contains("writes nothing");
    }

    private void put(Protocol protocol, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(protocol) + path));
        assertThat(send(json(withToken(request, adminToken()), "PUT", body)).statusCode()).isBetween(200, 201);
    }

    @Test
    void aHostThatCannotResolveIsLeftOutAndReported() throws IOException {
        register("orders", "a");
        register("orders", ForeignNames.host("Büro-PC"));
        Path file = folder.define("f", HOSTS.formatted("orders"), QUICK);

        Renderer renderer = start();

        awaitContent(file, "a ");
        await().atMost(PATIENCE).until(() -> renderer.reports().getFirst().text().contains("B-ro-PC"));
    }

    @Test
    void aDrainIsAcknowledgedOnlyAfterTheReloadAndOtherFilesGoOn() throws IOException {
        register("orders", "a");
        register("orders", "b");
        Path gate = Files.createFile(directory.resolve("gate"));
        Path file = folder.define("f", HOSTS.formatted("orders"), QUICK,
                "reload: until [ -e ../gate ]; do sleep 0.05; done");
        Path other = folder.define("other", HOSTS.formatted("orders"), QUICK);
        start();
        await().atMost(PATIENCE).until(() -> runs("written") == 1);

        Files.delete(gate);
        admin.registry().drain("orders", "a", Duration.ZERO);
        awaitContent(file, "b ");
        awaitContent(other, "b ");
        assertThat(admin.registry().drain("orders", "a", Duration.ofMillis(300)).outcome())
                .isEqualTo(DrainResult.Outcome.DEADLINE);

        Files.createFile(gate);
        DrainResult drained = admin.registry().drain("orders", "a", Duration.ofSeconds(20));
        assertThat(drained.outcome()).isEqualTo(DrainResult.Outcome.ACKNOWLEDGED);
        assertThat(drained.subscribers()).isOne();
    }

    @Test
    void aFailedReloadIsTriedAgainAndNotAcknowledged() throws IOException {
        register("orders", "a");
        register("orders", "b");
        folder.define("f", HOSTS.formatted("orders"), QUICK, "reload: test -e ../mended");
        Renderer renderer = start();
        awaitOutcome(renderer, Outcome.RELOAD_FAILED);
        assertThat(admin.registry().drain("orders", "a", Duration.ofMillis(300)).lagging()).isOne();
        assertThat(gauge("roster.render.behind")).isPositive();

        Files.createFile(directory.resolve("mended"));

        assertThat(admin.registry().drain("orders", "a", Duration.ofSeconds(20)).lagging()).isZero();
        assertThat(runs("written")).isOne();
    }

    @Test
    void anEmptyServiceKeepsItsLastInstancesWhileOthersGoOn() throws IOException {
        register("stock", "s1");
        String both = HOSTS.formatted("orders") + HOSTS.formatted("stock");
        Path file = Files.writeString(folder.define("f", both, QUICK), "of an earlier run");
        Path strict = folder.define("strict", both, QUICK, "when-empty: render");
        Renderer renderer = start();
        awaitOutcome(renderer, Outcome.TEMPLATE_FAILED);
        assertThat(file).hasContent("of an earlier run");
        register("orders", "o1");
        awaitContent(file, "o1 s1 ");

        admin.registry().deregister("orders", "o1");
        register("stock", "s2");

        awaitContent(file, "o1 s1 s2 ");
        awaitContent(strict, "s1 s2 ");
        await().atMost(PATIENCE).until(() -> gauge("roster.render.kept.services") == 1
                && renderer.reports().getFirst().text().contains("keeps the last instances of [orders]"));
    }

    @Test
    void withoutAServerAFileStaysAndOneThatIsGoneComesFromTheLastGoodAnswers() throws Exception {
        register("orders", "a");
        Path lastGood = directory.resolve("last-good");
        try (RosterClient earlier = client(adminToken()).lastGoodFile(lastGood).build()) {
            assertThat(earlier.watch().service("orders").await(PATIENCE)).isPresent();
        }
        Path file = Files.writeString(folder.define("f", HOSTS.formatted("orders"), QUICK), "newer");
        Path gone = folder.define("gone", HOSTS.formatted("orders"), QUICK);
        ServerSocket silent = open(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        RosterClient away = open(client(adminToken()).address("http://127.0.0.1:" + silent.getLocalPort())
                .requestTimeout(Duration.ofMillis(100)).lastGoodFile(lastGood).build());

        open(Renderer.start(folder.path(), away, meters));

        awaitContent(gone, "a ");
        await().atMost(PATIENCE).until(() -> runs("waiting") > 0);
        assertThat(file).hasContent("newer");
    }

    @Test
    void aNameThatIsRefusedFailsItsOwnFileAlone() throws IOException {
        register("orders", "a");
        folder.define("f", "${service('orders', 'No Such')?size}", QUICK);
        Path other = folder.define("other", HOSTS.formatted("orders"), QUICK);

        awaitOutcome(start(), Outcome.TEMPLATE_FAILED);

        awaitContent(other, "a ");
    }

    @Test
    void aRightThatIsTakenAwayStopsItsOwnFileAloneUntilItIsBack() throws IOException {
        register("orders", "a");
        admin.configs().create("site", new PublishRequest(ConfigFormat.YAML, "title: one", null));
        admin.grants().putApplication(namespace, "proxy", new ApplicationRequest(null));
        String holder = "application:" + namespace + ":proxy";
        GrantsRequest site = new GrantsRequest(List.of(new Grant(Role.READER, Grant.Kind.ITEMS, "site")), null);
        admin.grants().putGrants(namespace, holder, site);
        String token = admin.as(() -> Credentials.user("admin", adminPassword())).grants()
                .issueToken(namespace, "proxy", new ApplicationTokenRequest("render", null, null, null)).secret();
        Path file = folder.define("f", "${properties('site').title}", QUICK);
        Path other = folder.define("other", HOSTS.formatted("orders"), QUICK);
        Renderer renderer = open(Renderer.start(folder.path(), open(client(token).build()), meters));
        awaitContent(file, "one");
        awaitContent(other, "a ");

        admin.grants().deleteGrants(namespace, holder);
        awaitOutcome(renderer, Outcome.TEMPLATE_FAILED);
        assertThat(renderer.reports().getFirst().text()).contains("rejects the item 'site'");
        register("orders", "b");
        awaitContent(other, "a b ");

        admin.configs().publish("site", 1, new PublishRequest(ConfigFormat.YAML, "title: two", null));
        admin.grants().putGrants(namespace, holder, site);
        awaitContent(file, "two");
    }

    @Test
    void theCommandPreviewsThenWritesOnceAndNeedsTheRightToSecrets() throws IOException {
        admin.configs().create("app", new PublishRequest(ConfigFormat.YAML, "password: \"{secret}hunter2\"", null));
        Path file = folder.define("f", "${properties('app').password}", "reload: echo x >>../reloads");

        assertThat(command(false, "--once")).contains("a secret is masked").endsWith("exit 1");
        assertThat(command(true, "--preview")).contains(file + " would be made.\nhunter2\n").endsWith("exit 0");
        assertThat(file).doesNotExist();
        assertThat(command(true, "--once")).endsWith("1 written, 0 unchanged, 0 failed.\nexit 0");
        assertThat(command(true, "--once")).endsWith("0 written, 1 unchanged, 0 failed.\nexit 0");

        assertThat(file).hasContent("hunter2");
        assertThat(directory.resolve("reloads")).hasContent("x");
    }

    private String command(boolean secrets, String option) throws IOException {
        Path token = Files.writeString(directory.resolve("token"),
                admin.as(() -> Credentials.user("admin", adminPassword())).security()
                        .issueToken(new TokenRequest("render", Role.READER, null, secrets, null, null)).secret());
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int code = new OperatorCommand(out, out).run(new String[]{"render", folder.path().toString(), option,
                "--url=http://127.0.0.1:" + port(), "--namespace=" + namespace, "--token-file=" + token});
        return said.toString(StandardCharsets.UTF_8) + "exit " + code;
    }

    private RosterClientBuilder client(String token) {
        return RosterClient.builder().address("http://127.0.0.1:" + port()).namespace(namespace)
                .credentials(Credentials.token(token));
    }

    private Renderer start() throws IOException {
        return open(Renderer.start(folder.path(), open(client(adminToken()).build()), meters));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private void register(String service, String id) {
        admin.registry().register(service, id,
                new InstanceRegistration(id, 80, null, Duration.ofMinutes(2), null, null));
    }

    private double runs(String outcome) {
        return meters.get("roster.render.runs").tags("file", "f", "outcome", outcome).counter().count();
    }

    private double gauge(String name) {
        return meters.get(name).tag("file", "f").gauge().value();
    }

    private static void awaitOutcome(Renderer renderer, Outcome outcome) {
        await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(renderer.reports()).first().matches(report -> report.outcome() == outcome));
    }

    private static void awaitContent(Path file, String content) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(file).exists().content().isEqualTo(content));
    }
}
