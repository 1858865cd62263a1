package dev.roster.system.badday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.system.chart.ChartSettings;
import dev.roster.system.monitoring.Prometheus;
import dev.roster.system.monitoring.Rules;
import dev.roster.system.operations.ConsoleVisitor;
import dev.roster.system.registry.Supervisor;
import dev.roster.system.released.ReleasedServer;
import dev.roster.system.secretstore.VaultServer;
import dev.roster.system.starter.Application;
import dev.roster.system.starter.BootLine;
import dev.roster.system.starter.Postgres;
import dev.roster.system.walkthrough.ConstantLoad;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.JavaCommand;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ConditionFactory;

/**
 * Three members of the last release with the {@link ChartSettings}, Prometheus with the shipped rules, and Vault. The sample
 * {@code orders} gets up to 20 requests a second, and calls two instances of {@code inventory} without retries, which query
 * PostgreSQL. The release runs from its executable jar, and this build from its distribution. The applications have today's
 * starter from the start.
 */
final class Shop implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);
    static final ConditionFactory SOON = await().atMost(PATIENCE).pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(500));

    final List<Application> inventories = new ArrayList<>();
    /** A client of each single member. */
    List<RosterClient> members;
    RosterCluster cluster;
    Supervisor supervisor;
    Postgres database;
    VaultServer vault;
    Prometheus prometheus;
    ConstantLoad load;
    Journal journal;
    OverviewWatch overviews;

    private final Path directory;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private ConsoleVisitor console;
    private String password;

    Shop(Path directory) {
        this.directory = directory;
    }

    void open(Path databaseDirectory) throws Exception {
        database = closeLater(new Postgres(databaseDirectory));
        database.sql("""
                create table stock as select 'book' as item, 120 as pieces;
                grant select on stock to public;
                create user ann password 'first-of-ann'; create user bob""");
        vault = closeLater(new VaultServer(directory.resolve("vault")));
        startRoster();
        startApplications();
        journal = closeLater(new Journal(closeLater(cluster.clientOf(cluster.addresses()))));
        overviews = closeLater(new OverviewWatch(load, members));
    }

    private void startRoster() throws Exception {
        ChartSettings chart = new ChartSettings(directory.resolve("chart"));
        List<RosterProcessBuilder> settings = new ArrayList<>();
        cluster = closeLater(RosterCluster.start(3, member -> settings.add(
                chart.applyTo(member).serverJar(ReleasedServer.last().jar()).startTimeout(Duration.ofMinutes(5)))));
        for (RosterProcess member : cluster.members()) {
            opened.push(() -> Files.copy(member.logFile(), directory.resolve(cluster.id(member) + ".log")));
        }
        password = cluster.adminPassword();
        Files.writeString(directory.resolve("admin.password"), password);
        Files.writeString(directory.resolve("admin.token"), cluster.token());
        members = cluster.addresses().stream().map(address -> closeLater(cluster.clientOf(List.of(address)))).toList();
        supervisor = closeLater(new Supervisor(cluster, settings, new Random()));
        prometheus = closeLater(new Prometheus(directory.resolve("prometheus"), cluster.token(), cluster.members()));
        prometheus.evaluate(Rules.text());
        console = closeLater(new ConsoleVisitor(cluster.addresses().getFirst(), SSLContext.getDefault()));
    }

    private void startApplications() throws IOException {
        cluster.client().configs().create("inventory", new PublishRequest(ConfigFormat.PROPERTIES, """
                inventory.box-size=10
                spring.datasource.url=%s
                spring.datasource.username=ann
                spring.datasource.password={secret}first-of-ann
                spring.datasource.hikari.maximum-pool-size=3
                """.formatted(database.url()), null));
        runWith("--password-file=admin.password", "app", "inventory", "--secrets");
        runWith("--password-file=admin.password", "app", "orders");
        for (int i = 0; i < 2; i++) {
            inventories.add(start(newInventory(), "1.0"));
        }
        int port = FreePorts.next();
        SampleProcess orders = closeLater(SampleProcess.start("orders", port, cluster.addresses().getFirst(),
                Files.readString(directory.resolve("orders.token")).strip(), directory,
                Map.of("ROSTER_CLIENT_ADDRESSES", addresses(), "SERVER_ADDRESS", "127.0.0.1", "ROSTER_DISCOVERY_TTL",
                        "30s",
                        "SPRING_CLOUD_LOADBALANCER_RETRY_ENABLED", "false", "JAVA_TOOL_OPTIONS",
                        "-Duser.home=" + directory)));
        SOON.untilAsserted(() -> assertThat(orders.get("/orders/book")).startsWith("200"));
        load = closeLater(new ConstantLoad(port, 2, Duration.ofMillis(100)));
        load.awaitAnswersBy(inventories.getLast().port(), PATIENCE);
    }

    Application newInventory() throws IOException {
        return closeLater(new Application(cluster.members().getFirst(), "default", "inventory", BootLine.BOOT_4_2,
                Files.createTempDirectory(directory, "inventory"), BootLine.BOOT_4_2.jars()))
                .withFile("token", Files.readString(directory.resolve("inventory.token")));
    }

    Application start(Application inventory, String version) throws IOException {
        return inventory.start("--roster.client.addresses=" + addresses(),
                "--roster.discovery.metadata.version=" + version,
                "--logging.level.org.apache.catalina=off");
    }

    /** Runs a command of {@code bin/roster}, which has to succeed. */
    void run(String... command) {
        runWith("--token-file=admin.token", command);
    }

    private void runWith(String credentials, String... command) {
        System.out.println(Instant.now() + " roster " + String.join(" ", command));
        List<String> line = Stream
                .of(JavaCommand.ofServer(), List.of(command), List.of("--url=" + addresses(), credentials))
                .flatMap(List::stream).toList();
        Path log = directory.resolve("command.log");
        try (JavaProcess roster = new JavaProcess(new ProcessBuilder(line).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start(), log)) {
            assertThat(roster.process().onExit()).as(roster::output).succeedsWithin(Duration.ofMinutes(15));
            assertThat(roster.process().exitValue()).as(roster::output).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void signIn() throws IOException, InterruptedException {
        console.signIn("admin", password);
    }

    /** Returns the text of a page of the console. */
    String page(RosterProcess member, String path) throws IOException, InterruptedException {
        return console.open(member.address() + path).body().replaceAll("(?s)^.*?<main[^>]*>|<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }

    void assertEveryMemberHas(Set<String> keys) {
        assertThat(keys).isNotEmpty();
        assertThat(members)
                .allSatisfy(member -> assertThat(Journal.missingAt(member, keys)).as("lost writes").isEmpty());
    }

    private String addresses() {
        return cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @Override
    public void close() {
        assertAll(opened.stream().map(resource -> resource::close));
    }
}
