package dev.roster.system.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.system.cloud.ServedRepository;
import dev.roster.system.operations.ConsoleVisitor;
import dev.roster.system.operations.PlantedSecrets;
import dev.roster.system.operations.ServerCommand;
import dev.roster.system.secretstore.VaultServer;
import dev.roster.system.starter.Application;
import dev.roster.system.starter.BootLine;
import dev.roster.system.starter.Postgres;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ConditionFactory;

/** Three members, Vault, PostgreSQL, and a Git repository that the namespace {@code shop} follows. */
final class RotationBed implements AutoCloseable {
    static final String SHOP = "/namespaces/shop";

    /** Holds what Roster and its clients write, where no secret may be. */
    final Path written;
    final PlantedSecrets secrets;
    VaultServer vault;
    Postgres database;
    RosterCluster cluster;

    private final Path directory;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private ServedRepository repository;
    private int passwords;

    RotationBed(Path directory) throws IOException {
        this.directory = directory;
        written = Files.createDirectory(directory.resolve("written"));
        secrets = new PlantedSecrets(directory);
    }

    void start(Path databaseDirectory) throws Exception {
        // Closed after Vault, since it waits for Vault's connection to end.
        database = closeLater(new Postgres(databaseDirectory));
        vault = closeLater(new VaultServer(directory.resolve("vault")));
        repository = closeLater(new ServedRepository(directory.resolve("git")));
        String receiver = startReceiver();
        String masterKey = secrets.key("the master key", "roster-master-1.");
        cluster = closeLater(RosterCluster.start(3, member -> member.startTimeout(Duration.ofMinutes(5))
                .property("roster.secrets.master-key", masterKey)
                .property("roster.git.allowed-urls", repository.url())
                .property("roster.git.allowed-addresses", "127.0.0.1")
                .property("roster.notifications.receivers.test.events",
                        "secret.rotated,secret.failing,secret.recovered")
                .property("roster.notifications.console-url", "http://127.0.0.1/console")
                .property("roster.notifications.receivers.test.url", receiver)));
        database.sql("""
                create table entries (author text default current_user);
                grant insert on entries to public;
                create user ann; create user bob; create user cat""");
        vault.readPolicy("shop", "secret/data/shop/*", "database/static-creds/*");
        bind("vault", "vault_kv", "PT1S", Map.of());
        repository.commit(Map.of("ledger.properties", "a=b"));
        api().tell(ApiCall.put(SHOP + "/git").body(Map.of("url", repository.url(), "branch", "main")));
        api().tell(ApiCall.put(SHOP + "/applications/ledger").body(Map.of()));
        Files.writeString(tokenFile(),
                cluster.client().as(() -> Credentials.user("admin", cluster.adminPassword())).api()
                        .ask(ApiCall.post(SHOP + "/applications/ledger/tokens")
                                .body(Map.of("description", "test", "secrets", true))
                                .patient(Duration.ofMinutes(1)), IssuedToken.class)
                        .secret());
    }

    private String startReceiver() throws IOException {
        Path file = Files.createFile(written.resolve("notifications"));
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                Files.write(file, exchange.getRequestBody().readAllBytes(), StandardOpenOption.APPEND);
                exchange.sendResponseHeaders(204, -1);
            }
        });
        receiver.start();
        opened.push(() -> receiver.stop(0));
        return "http://127.0.0.1:" + receiver.getAddress().getPort();
    }

    static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(200));
    }

    ApiOperations api() {
        return cluster.client().api();
    }

    Path tokenFile() {
        return directory.resolve("token");
    }

    String addresses() {
        return cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    /** Binds a store with a new token, or replaces its token. */
    void bind(String store, String type, String interval, Map<String, ?> tokenOptions) {
        long number = api().list(ApiCall.get(SHOP + "/secret-stores"), SecretStore.class).items().stream()
                .filter(one -> one.name().equals(store)).mapToLong(SecretStore::number).sum();
        api().tell(ApiCall.put(SHOP + "/secret-stores/" + store).replacing(number).body(Map.of(
                "connection", Map.of("type", type, "address", vault.uri().toString(), "auth", "token"),
                "credential", secrets.plant("token " + number + " of " + store, vault.token("shop", tokenOptions)),
                "access", List.of(Map.of("items", List.of("ledger"), "paths", List.of("shop/*", "ledger"))),
                "pollInterval", interval)));
    }

    /** Pushes the configuration of the ledger, with the login of a secret such as <code>{vault}shop/db</code>. */
    void push(String secret, int poolSize) throws Exception {
        String content = """
                spring.datasource.url=%1$s
                spring.datasource.username=%2$s#username
                spring.datasource.password=%2$s#password
                spring.datasource.hikari.maximum-pool-size=%3$d
                """.formatted(database.url(), secret, poolSize);
        repository.commit(Map.of("ledger.properties", content));
        soon().ignoreExceptions().untilAsserted(() -> {
            Object fetched = api().ask(ApiCall.post(SHOP + "/git/fetch"), Map.class);
            assertThat(cluster.client().inNamespace("shop").configs().getForEditing("ledger").content())
                    .as("%s", fetched).isEqualTo(content);
        });
    }

    String newPassword() {
        return secrets.password("password " + passwords++);
    }

    void setInDatabase(String user, String password) throws Exception {
        database.sql("alter user " + user + " password '" + password + "'");
    }

    void setInVault(String user, String password) {
        vault.put("shop/db", Map.of("username", user, "password", password));
    }

    /** Gives a user a new password, makes that the login in Vault, and returns it. */
    String rotateTo(String user) throws Exception {
        String password = newPassword();
        setInDatabase(user, password);
        setInVault(user, password);
        return password;
    }

    /** Waits until every member delivers a password. */
    void awaitDelivered(String password) throws IOException {
        Credentials token = Credentials.token(Files.readString(tokenFile()));
        for (URI member : cluster.addresses()) {
            try (RosterClient client = cluster.clientOf(List.of(member))) {
                soon().until(() -> client.as(() -> token).inNamespace("shop").configs().get("ledger").content()
                        .replace("\\", "").contains(password));
            }
        }
    }

    /** Starts an application that has no last good copy. */
    Application startLedger() throws IOException {
        return closeLater(new Application(cluster.members().getFirst(), "shop", "ledger", BootLine.BOOT_4_2,
                Files.createTempDirectory(written, "ledger"), BootLine.BOOT_4_2.jars()))
                .withFile("token", Files.readString(tokenFile())).start("--roster.client.addresses=" + addresses());
    }

    /** Starts a command of the server's jar. */
    JavaProcess startCommand(String... arguments) throws IOException {
        return closeLater(
                JavaProcess.start(Runtime.version().feature(), Files.createTempDirectory(written, arguments[0]),
                        Stream.concat(Stream.of("-jar", ServerCommand.jar()), Stream.of(arguments)).toList()));
    }

    ConsoleVisitor signIn() throws Exception {
        ConsoleVisitor visitor = new ConsoleVisitor(cluster.addresses().getFirst(), SSLContext.getDefault());
        visitor.signIn("admin", cluster.adminPassword());
        return visitor;
    }

    String metrics() throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(cluster.awaitLeader().address().resolve("/actuator/prometheus"))
                    .header("Authorization", "Bearer " + cluster.token()).build(), BodyHandlers.ofString()).body();
        }
    }

    /** Saves a response among the written files, as an admin who may read secrets gets it. */
    Path download(String name, ApiCall call) throws IOException {
        try (OutputStream out = Files.newOutputStream(written.resolve(name))) {
            cluster.client().as(() -> Credentials.user("admin", cluster.adminPassword())).api().download(call, out);
        }
        return written.resolve(name);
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
