package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator signs in to a server with 1,000 namespaces, clients of etcd and ZooKeeper, and an agent; and to a cluster
 * in the middle of an upgrade. Prints clicks, keys and response times, and keeps pictures in {@code target/screenshots}.
 */
@Tag("long")
class AtAGlanceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(8);
    private static final int NAMESPACES = 1000;

    @TempDir
    Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Integer> etcdPorts = new ArrayList<>();
    private final List<Integer> zooKeeperPorts = new ArrayList<>();
    private RosterCluster cluster;
    private ConsoleBrowser console;

    @AfterEach
    void endAll() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void showsFindingsProtocolsAndAgents() throws Exception {
        RosterProcess first = signInToCluster(1);
        look("dashboard-empty");
        console.follow("Connect an application");
        assertThat(console.page().locator("#dependency")).containsText("registry-client-starter");
        look("first-service");
        console.follow("Administration");
        assertThat(console.main()).not().containsText("Agents");
        console.open("/console/agents");
        look("agents-empty");

        JavaProcess agent = startAgent(first);
        fill(cluster.client().retryingFor(PATIENCE));
        findsTheCauseAmongManyNamespaces();
        showsTheAgentUntilItStops(agent);
        showsClientsOfTwoProtocols();
    }

    @Test
    void showsClientsOfAllMembersAndNamesThoseThatAreMissing() throws Exception {
        signInToCluster(3);
        callEtcd(0);
        callEtcd(1);
        callZooKeeper(1);

        console.open("/console/protocols");
        assertThat(console.row("etcd", "admin", "m1, m2")).isVisible();
        assertThat(console.row("ZooKeeper", "admin", "m2")).isVisible();

        cluster.member("m2").kill();
        reloadUntil("/console/protocols", "main", "m2 did not respond");
        assertThat(console.row("ZooKeeper", "admin")).hasCount(0);
        look("protocols-incomplete");
    }

    private void findsTheCauseAmongManyNamespaces() {
        reloadUntil("/console", "main", "pg_isready: no response");
        assertThat(console.page().locator(".verdict")).hasText("In 2 of 1,002 environments.");
        look("dashboard");
        console.open("/console");
        console.click(ConsoleBrowser.link(console.row("postgres", "in production"), "See the instance"));
        assertThat(console.page()).hasURL(Pattern.compile("/ns/production/services/postgres"));
        assertThat(console.main()).containsText("pg_isready: no response");
        System.out.printf("From signing in to the cause of a finding: %d click, 0 keys%n", console.clicks());

        console.open("/console");
        pressKeys("namespaces", "g", "n");
        assertThat(console.page().locator("#namespaces tbody tr")).hasCount(100);
        console.follow("Health");
        assertThat(console.page().locator("#namespaces tbody tr").first()).containsText("production");
        look("namespaces");
    }

    private void showsTheAgentUntilItStops(JavaProcess agent) throws InterruptedException {
        reloadUntil("/console/agents", "main", "1 registered instance");
        console.open("/console");
        pressKeys("agents", "g", "i");
        assertThat(console.row("127.0.0.1", "Running", "0 services for DNS")).isVisible();
        look("agents");

        agent.process().destroy();
        agent.awaitExit();
        reloadUntil("/console/agents", "#agents", "Stopped");
        assertThat(agent.output()).doesNotContain("ERROR", "\tat ");
    }

    private void showsClientsOfTwoProtocols() throws Exception {
        callEtcd(0);
        callZooKeeper(0);

        console.open("/console");
        pressKeys("protocols", "g", "f");
        look("protocols");
        assertThat(console.row("etcd", "port " + etcdPorts.getFirst(), "no TLS")).isVisible();
        assertThat(console.row("etcd", "admin", "m1")).isVisible();
        assertThat(console.row("ZooKeeper", "admin", "m1").locator("td").nth(4)).hasText("1");
        assertThat(console.row("Anonymous")).hasCount(0);

        console.page().locator(".me summary").click();
        console.press("中文");
        for (String page : List.of("", "/namespaces", "/protocols", "/agents", "/ns/default/services")) {
            console.open("/console" + page);
            assertThat(console.page().locator("html")).hasAttribute("lang", "zh");
            look("zh" + page.replace('/', '-'));
        }
    }

    private void callEtcd(int member) throws Exception {
        Client etcd = keep(Client.builder().endpoints("http://127.0.0.1:" + etcdPorts.get(member)).user(bytes("admin"))
                .password(bytes(cluster.adminPassword())).build());
        etcd.getKVClient().put(bytes("greeting"), bytes("hello")).get();
    }

    private void callZooKeeper(int member) throws Exception {
        ZooKeeper znodes = keep(new ZooKeeper("127.0.0.1:" + zooKeeperPorts.get(member), 40_000, _ -> {}));
        znodes.addAuthInfo("roster", ("admin:" + cluster.adminPassword()).getBytes(UTF_8));
        assertThat(znodes.exists("/nothing", true)).isNull();
    }

    /** Returns the first member. The last one runs the released jar, if there is one. */
    private RosterProcess signInToCluster(int size) {
        Chromium chromium = keep(new Chromium());
        cluster = keep(RosterCluster.start(size, member -> {
            etcdPorts.add(FreePorts.next());
            zooKeeperPorts.add(FreePorts.next());
            member.startTimeout(PATIENCE).property("roster.protocol.enabled", "etcd,zookeeper")
                    .property("roster.protocol.etcd.port", etcdPorts.getLast().toString())
                    .property("roster.protocol.zookeeper.port", zooKeeperPorts.getLast().toString());
        }));
        RosterProcess first = cluster.members().getFirst();
        console = keep(chromium.window(first.address(), true));
        console.page().setDefaultTimeout(PATIENCE.toMillis());
        console.signIn("admin", cluster.adminPassword());
        return first;
    }

    /** Its one instance has a check that fails. */
    private JavaProcess startAgent(RosterProcess server) throws IOException {
        Files.writeString(directory.resolve("token"),
                cluster.client().security().issueToken(new TokenRequest("agent", Role.APPLICATION, null)).secret());
        Files.writeString(Files.createDirectory(directory.resolve("services")).resolve("postgres.yaml"), """
                service: postgres
                namespace: production
                port: 5432
                checks:
                  - {id: ready, command: [sh, -c, "echo pg_isready: no response; exit 2"], interval: 20s, timeout: 20s}
                """);
        return keep(JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Xmx384m", "-jar",
                        System.getProperty("roster.server.jar", SampleProcess.jar("registry-server").toString()),
                        "agent",
                        "--roster.agent.servers=" + server.address(), "--roster.agent.port=0",
                        "--roster.agent.host=127.0.0.1", "--roster.agent.token-file=token",
                        "--roster.agent.services=services", "--roster.agent.dns=true",
                        "--roster.protocol.dns.port=0")));
    }

    private static void fill(RosterClient client) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(32)) {
            for (Future<?> done : IntStream.range(0, NAMESPACES)
                    .mapToObj(team -> threads.submit(() -> fill(client, "team-" + team))).toList()) {
                done.get();
            }
        }
        client.api().tell(ApiCall.put("/namespaces/team-7/services/billing/definition").body(Map.of()));
        long[] millis = LongStream.range(0, 11).map(_ -> {
            long begin = System.nanoTime();
            assertThat(client.api().ask(ApiCall.get("/overview"), GlobalOverview.class).counts().items())
                    .isEqualTo(NAMESPACES);
            return (System.nanoTime() - begin) / 1_000_000;
        }).sorted().toArray();
        System.out.printf("The overview of %d namespaces takes %d ms at best, %d ms in the median, %d ms at worst%n",
                NAMESPACES, millis[0], millis[5], millis[10]);
    }

    private static void fill(RosterClient client, String namespace) {
        client.api().tell(ApiCall.put("/namespaces/{ns}/services/orders/instances/a", namespace)
                .body(Map.of("host", "127.0.0.1", "port", 8080, "persistent", true)));
        client.inNamespace(namespace).configs().create("orders", new PublishRequest(ConfigFormat.YAML, "a: 1\n", null));
    }

    private void pressKeys(String page, String... keys) {
        List.of(keys).forEach(console.page().keyboard()::press);
        console.page().waitForURL("**/console/" + page);
        System.out.printf("From the dashboard to %s: 2 clicks, or %d keys%n", page, keys.length);
    }

    private void reloadUntil(String path, String selector, String text) {
        await(text).atMost(PATIENCE).pollInSameThread().pollInterval(Duration.ofSeconds(1)).until(() -> {
            console.open(path);
            return console.page().locator(selector).allTextContents().toString().contains(text);
        });
    }

    /** Checks the page with axe, narrow and dark, then wide and light. */
    private void look(String name) {
        Page page = console.page();
        // A hidden page is not refreshed, so nothing is replaced while axe checks it.
        page.evaluate("void Object.defineProperty(document, 'hidden', { value: true })");
        page.evaluate(AxeBuilder.getAxeScript());
        for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(
                    new Page.EmulateMediaOptions().setColorScheme(theme).setReducedMotion(ReducedMotion.REDUCE));
            page.setViewportSize(theme == ColorScheme.DARK ? 390 : 1440, 860);
            console.screenshot("glance-" + name + "-" + theme.name().toLowerCase(Locale.ROOT));
            assertThat((List<?>) page.evaluate(EveryPageIT.FIND_FLAWS)).as(name).isEmpty();
        }
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private <T extends AutoCloseable> T keep(T one) {
        running.add(one);
        return one;
    }
}
