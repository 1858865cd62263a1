package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.config.ConfigClient;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.Credentials;
import dev.roster.client.InstanceKeeper;
import dev.roster.client.RosterClient;
import dev.roster.client.Watched;
import dev.roster.server.ServerTest;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.HeldInstances;
import dev.roster.server.settings.AgentProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** An agent within the test's process, with a link to the shared server that can be cut. */
class AgentProgramTest extends ServerTest {
    private final String name = "agent-" + UUID.randomUUID().toString().substring(0, 8);
    private final MockEnvironment settings = new MockEnvironment();

    @TempDir
    Path directory;

    private CuttableLink link;
    private RosterClient admin;
    private int agentPort;
    private @Nullable AgentProgram agent;

    @BeforeEach
    void prepare() throws IOException {
        link = new CuttableLink(port());
        admin = RosterClient.builder().address("http://127.0.0.1:" + port())
                .credentials(Credentials.token(adminToken())).build();
        agentPort = freePort();
        settings.setProperty("roster.agent.servers", "http://127.0.0.1:" + link.port());
        settings.setProperty("roster.agent.port", agentPort);
        settings.setProperty("roster.agent.cache.directory", directory.resolve("cache").toString());
        settings.setProperty("roster.agent.token-file",
                Files.writeString(directory.resolve("token"), token(false).secret()).toString());
    }

    @AfterEach
    void end() throws IOException {
        stopAgent();
        link.close();
        admin.close();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void startAgent() {
        stopAgent();
        agent = new AgentProgram(Binder.get(settings).bindOrCreate("roster.agent", AgentProperties.class), settings);
        agent.run(new DefaultApplicationArguments());
    }

    private void stopAgent() {
        if (agent != null) {
            agent.destroy();
        }
    }

    private IssuedToken token(boolean secrets) {
        // A token of the admin cannot pass on the right to read secrets.
        return (secrets ? admin.as(() -> Credentials.user("admin", adminPassword())) : admin).security()
                .issueToken(new TokenRequest(name, Role.APPLICATION, null, null, secrets ? List.of("default") : null,
                        null));
    }

    private HttpRequest.Builder atAgent(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + agentPort + path)).timeout(PATIENCE);
    }

    private RosterClient application(String token, String instance) {
        return RosterClient.builder().address("http://127.0.0.1:" + agentPort).credentials(Credentials.token(token))
                .configClient(new ConfigClient(instance, null, Map.of("application", name))).build();
    }

    private void register(String service, String host) {
        admin.registry().register(service, host,
                new InstanceRegistration(host, 80, null, Duration.ofMinutes(5), null, null));
    }

    private static PublishRequest document(String content) {
        return new PublishRequest(ConfigFormat.PROPERTIES, content, null);
    }

    private static void soon(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).untilAsserted(assertion);
    }

    private static List<String> hosts(Watched<ServiceInstances> service) {
        return service.current().stream().flatMap(known -> known.instances().stream()).map(Instance::host).toList();
    }

    private static String content(Watched<ConfigState> item) {
        return item.current().map(ConfigState::item).map(known -> known.content()).orElse("");
    }

    @Test
    void hasTheServersHoldItsApplicationsWhenItStops(@Autowired HeldInstances held) {
        startAgent();
        try (RosterClient application = application(token(false).secret(), "a")) {
            InstanceKeeper keeper = application.keep(name, "a",
                    new InstanceRegistration("127.0.0.1", 9, null, Duration.ofMinutes(5), null, null));
            keeper.enableCrashDetection();
            Watched<ServiceInstances> service = application.watch().service(name);
            soon(() -> assertThat(hosts(service)).hasSize(1));

            stopAgent();

            assertThat(held.holdsAny()).isTrue();
        }
        admin.registry().deregister(name, "a");
    }

    @Test
    void showsEachCallerInAnOutageOnlyWhatTheServersHaveShownIt() throws IOException {
        admin.configs().create(name, document("password={secret}hunter2\n"));
        String path = "/api/v1/namespaces/default/configs/" + name;
        String trusted = token(true).secret();
        String plain = token(false).secret();
        IssuedToken revoked = token(true);
        startAgent();
        assertThat(send(atAgent(path)).statusCode()).as("the agent's token is not lent").isEqualTo(401);
        Stream.of(trusted, plain, revoked.secret())
                .forEach(token -> assertThat(send(withToken(atAgent(path), token)).statusCode()).isEqualTo(200));
        assertThat(send(as(atAgent(path), "admin", adminPassword())).statusCode()).isEqualTo(200);
        admin.security().revokeToken(revoked.token().id());
        soon(() -> assertThat(
                send(withToken(atAgent("/api/v1/namespaces/default/services"), revoked.secret())).statusCode())
                .isEqualTo(401));

        link.cut();
        startAgent();

        HttpResponse<String> stale = send(withToken(atAgent(path), trusted));
        assertThat(stale.body()).contains("password=hunter2");
        assertThat(stale.headers().map()).containsKeys("Roster-Stale", "Age").doesNotContainKey("Roster-Revision");
        assertThat(send(withToken(atAgent(path), trusted).header("If-None-Match",
                stale.headers().firstValue("ETag").orElseThrow())).statusCode()).isEqualTo(304);
        assertThat(send(withToken(atAgent(path), plain)).body()).contains("{cipher}***").doesNotContain("hunter2");
        for (HttpRequest.Builder other : List.of(atAgent(path), withToken(atAgent(path), revoked.secret()),
                withToken(atAgent(path), token(true).secret()), as(atAgent(path), "admin", adminPassword()))) {
            assertThat(problem(send(other)).code()).isEqualTo("no-server");
        }
        try (Stream<Path> files = Files.list(directory.resolve("cache/answers"))) {
            assertThat(files).hasSize(2).allSatisfy(
                    file -> assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("hunter2", trusted));
        }
    }

    @Test
    void streamsKeepTheCacheCurrentAndProgramsBeginFromIt() throws IOException {
        String token = token(false).secret();
        String other = name + "-other";
        admin.configs().create(name, document("n=1"));
        register(name, "10.0.0.1");
        register(other, "10.0.1.1");
        startAgent();
        try (RosterClient running = application(token, "running"); RosterClient late = application(token, "late")) {
            Watched<ServiceInstances> service = running.watch().service(name);
            Watched<ConfigState> item = running.watch().config(name);
            assertThat(item.await(PATIENCE)).isPresent();
            // Its stream has to resume at an agent that has lost its cache.
            settings.setProperty("roster.agent.cache.directory", directory.resolve("other").toString());
            startAgent();
            register(name, "10.0.0.2");
            soon(() -> assertThat(hosts(service)).hasSize(2));
            admin.registry().deregister(name, "10.0.0.1");
            admin.configs().publish(name, 1, document("n=2"));
            soon(() -> assertThat(content(item)).isEqualTo("n=2"));
            try (RosterClient earlier = application(token, "earlier")) {
                assertThat(earlier.watch().service(other).await(PATIENCE)).isPresent();
            }

            link.cut();
            register(name, "10.0.0.3");
            admin.configs().publish(name, 2, document("n=3"));
            Watched<ServiceInstances> unknown = late.watch().service(name + "-unknown");
            Watched<ServiceInstances> lateService = late.watch().service(name);
            Watched<ConfigState> lateItem = late.watch().config(name);
            Watched<ServiceInstances> added = running.watch().service(other);
            soon(() -> assertThat(List.of(hosts(lateService), content(lateItem), hosts(added)))
                    .containsExactly(List.of("10.0.0.2"), "n=2", List.of("10.0.1.1")));
            assertThat(unknown.current()).as("is not said to have no instances").isEmpty();

            link.mend();
            soon(() -> assertThat(List.of(content(item), content(lateItem))).containsOnly("n=3"));
            assertThat(List.of(hosts(service), hosts(lateService))).containsOnly(List.of("10.0.0.2", "10.0.0.3"));
            assertThat(admin.registry().drain(name, "10.0.0.3", Duration.ofSeconds(20)).subscribers())
                    .isGreaterThanOrEqualTo(2);
        }
    }

    private static List<String> ask(int port, String question, int type) throws IOException {
        Message answer = new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .send(Message.newQuery(Record.newRecord(Name.fromString(question, Name.root), type, DClass.IN)));
        return Stream.concat(Stream.of(Rcode.string(answer.getRcode())),
                answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).sorted()).toList();
    }

    @Test
    void answersDnsAsTheServerDoesAndFromItsCache() throws IOException {
        int dns = freePort();
        settings.setProperty("roster.agent.dns", "true");
        settings.setProperty("roster.protocol.dns.port", dns);
        settings.setProperty("roster.protocol.dns.services", name);
        register(name, "10.28.0.1");
        register(name + "-hidden", "10.28.0.9");
        for (String fields : List.of("\"10.28.0.2\", \"tags\": [\"v2\"], \"weight\": 7",
                "\"10.28.0.3\", \"status\": \"down\"")) {
            send(json(
                    withToken(get("/api/v1/namespaces/default/services/" + name + "/instances/i" + fields.length()),
                            adminToken()),
                    "PUT",
                    "{\"port\": 81, \"ttl\": \"PT5M\", \"host\": " + fields + "}"));
        }
        link.cut();
        startAgent();
        String service = name + ".service.consul";
        assertThat(ask(dns, service, Type.A)).containsExactly("SERVFAIL");

        link.mend();
        soon(() -> assertThat(ask(dns, service, Type.A)).containsExactly("NOERROR", "10.28.0.1", "10.28.0.2"));
        link.cut();
        startAgent();

        for (Map.Entry<String, Integer> question : Map
                .of(service, Type.SRV, "v2." + service, Type.A, "10-28-0-2.node.consul", Type.A,
                        "1.0.28.10.in-addr.arpa", Type.PTR)
                .entrySet()) {
            assertThat(ask(dns, question.getKey(), question.getValue())).hasSizeGreaterThan(1)
                    .isEqualTo(ask(port(Protocol.DNS), question.getKey(), question.getValue()));
        }
        assertThat(ask(dns, name + "-hidden.service.consul", Type.A)).containsExactly("NXDOMAIN");
    }

    private List<String> registered() {
        return admin.registry().find(name).stream().flatMap(found -> found.instances().stream())
                .map(one -> one.id() + " " + one.host() + ":" + one.port() + " " + one.status()).toList();
    }

    @Test
    void registersChecksAndDeregistersWhatTheFolderDefines() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("services"));
        Path well = Files.createFile(directory.resolve("well"));
        settings.setProperty("roster.agent.services", folder.toString());
        Files.writeString(folder.resolve("a.yaml"), """
                {service: %s, id: a, port: %d, checks: [{tcp: {}}, {http: {path: /actuator/health}},
                  {command: [sh, -c, 'test -e %s || exit 2'], interval: 1s, failures: 1}]}""".formatted(name, agentPort,
                well));
        Files.writeString(folder.resolve("b.yaml"), "{service: %s, id: b, port: 1}".formatted(name));
        String a = "a 127.0.0.1:" + agentPort;
        startAgent();
        soon(() -> assertThat(registered()).containsExactly(a + " UP", "b 127.0.0.1:1 UP"));

        link.cut();
        admin.registry().deregister(name, "a");
        Files.delete(well);
        Files.delete(folder.resolve("b.yaml"));
        Files.writeString(folder.resolve("c.yaml"), "service: c");
        soon(() -> assertThat(send(atAgent("/actuator/health")).body()).contains("DEGRADED",
                "c.yaml, line 1: port is missing"));
        soon(() -> assertThat(send(atAgent("/actuator/prometheus")).body())
                .contains("roster_agent_checks_critical 1.0"));
        link.mend();
        soon(() -> assertThat(registered()).containsExactly(a + " DOWN"));

        Files.createFile(well);
        soon(() -> assertThat(registered()).containsExactly(a + " UP"));
        stopAgent();
        assertThat(registered()).isEmpty();
    }

    @Test
    void refusesToStartWithSettingsThatCannotWork() {
        Map.of("port=" + link.port(), "cannot listen on 127.0.0.1", "servers=", "does not know where the servers are",
                "servers=https://ann:hunter2@roster", "https://***@roster, expected a URL", "address=0.0.0.0",
                "which is on loopback",
                "services=" + directory.resolve("none"), "which is not a folder",
                "token-file=" + directory.resolve("none"), "does not exist",
                "ca-file=" + directory.resolve("token"), "has no certificates", "cache.max-size=1KB",
                "expected 1MB to 1GB").forEach((setting, said) -> {
                    String key = "roster.agent." + setting.substring(0, setting.indexOf('='));
                    MockEnvironment wrong = new MockEnvironment().withProperty(key,
                            setting.substring(setting.indexOf('=') + 1));
                    wrong.getPropertySources().addLast(new MapPropertySource("usual", Map.of(
                            "roster.agent.servers", "http://127.0.0.1:" + link.port(), "roster.agent.port", 0,
                            "roster.agent.cache.directory", directory.resolve("cache").toString())));
                    assertThatThrownBy(() -> {
                        stopAgent();
                        agent = new AgentProgram(Binder.get(wrong).bindOrCreate("roster.agent", AgentProperties.class),
                                wrong);
                        agent.run(new DefaultApplicationArguments());
                    }).as(setting).hasStackTraceContaining(said);
                });
    }

    @Test
    void namesTheSettingThatHasAServerOnLoopback() {
        MockEnvironment wrong = new MockEnvironment().withProperty("roster.agent.address", "0.0.0.0")
                .withProperty("roster.agent.servers", "http://roster.invalid")
                .withProperty("roster.agent.etcd.servers", "http://127.0.0.1:" + link.port());

        assertThatThrownBy(
                () -> new AgentEnvironment(Binder.get(wrong).bindOrCreate("roster.agent", AgentProperties.class)))
                .isInstanceOfSatisfying(StartRefusedException.class,
                        refusal -> assertThat(refusal.action()).contains("roster.agent.etcd.servers"));
    }
}
