package dev.roster.system.console;

import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import dev.roster.client.RosterException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A company to look at: 300 services in {@code production}, of which one was just deployed badly, configuration there and in
 * {@code staging}, changes under way, and programs that wait for each other. None of these programs runs. This class reports,
 * subscribes and keeps sessions for them until it is closed. Instances report their own checks, so the server calls no address.
 */
final class Company implements AutoCloseable {
    /** Asks for two approvals. */
    static final String PRODUCTION = "production";
    static final String STAGING = "staging";
    /** The password of all users but {@code admin}. */
    static final String PASSWORD = "correct horse battery";
    /** Has the 128 characters that a name may have, and no place to break the line. */
    static final String LONG_NAME = "settlementreconciliation".repeat(6).substring(0, 128);

    /** The server forgets a report after three minutes. */
    private static final long REPORT_INTERVAL_SECONDS = 45;
    private static final Map<String, String> ROLES = Map.of("orders-lead", "admin", "platform-oncall", "editor",
            "payments-team", "editor", "checkout-team", "editor", "support", "reader", "cart-team", "none");
    private static final Map<String, List<String>> SUBSCRIPTIONS = Map.of(
            "checkout", List.of("orders", "cart-cache", "pricing", "payments", "mail-relay"),
            "orders", List.of("payments", "catalog", "stock-api", "redis", "mail-relay"),
            "catalog", List.of("search-sync", "pricing", "redis"),
            "payments", List.of("fraud-api", "billing-export"),
            "delivery", List.of("orders", "mail-relay"));

    private final URI server;
    private final Caller admin;
    private final List<RosterClient> subscribers = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    Company(URI server, String adminPassword) {
        this.server = server;
        this.admin = new Caller(client(Credentials.user("admin", adminPassword)).build());
    }

    /** Runs the company until the process is ended. Arguments: the server's address, and the file with the admin's password. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (Company company = new Company(URI.create(arguments[0]), Files.readString(Path.of(arguments[1])).strip())) {
            company.start();
            System.out.println("The company is there. Sign in as orders-lead with the password: " + PASSWORD);
            Thread.currentThread().join();
        }
    }

    /** Fills the server unless it has the data already, and begins to act for the programs. */
    void start() {
        if (admin.client().configs().find("application").isEmpty()) {
            createUsers();
            CompanyServices.register(admin);
            CompanyConfiguration.publish(admin);
            CompanyKeys.write(admin);
        }
        if (admin.list("/sessions", CoordinationSession.class).isEmpty()) {
            CompanyCoordination.claim(admin);
        }
        SUBSCRIPTIONS.forEach(this::subscribe);
        report();
        timer.scheduleWithFixedDelay(this::reportIfPossible, REPORT_INTERVAL_SECONDS, REPORT_INTERVAL_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Returns the user {@code admin} in production. */
    Caller admin() {
        return admin;
    }

    /** Says now what the programs say from time to time. */
    void report() {
        CompanyConfiguration.report(admin);
        CompanyCoordination.keepAlive(admin);
    }

    private void reportIfPossible() {
        try {
            report();
        } catch (RosterException e) {
            System.out.println("The programs could not report, and will try again: " + e.getMessage());
        }
    }

    private void createUsers() {
        // Clients that may not read secrets would reject the items that have some.
        admin.client().api().tell(ApiCall.put("/users/clients")
                .body(Map.of("role", "application", "password", PASSWORD, "secrets", true)));
        ROLES.forEach((user, role) -> admin.client().api()
                .tell(ApiCall.put("/users/{user}", user).body(Map.of("role", role, "password", PASSWORD))));
        admin.client().grants().putGroup("reviewers",
                new GroupRequest(Role.READER, List.of("orders-lead", "checkout-team"), null));
        admin.client().grants().putGrants(PRODUCTION, "user:cart-team", new GrantsRequest(
                List.of(new Grant(Role.EDITOR, Grant.Kind.SERVICES, "cart*"),
                        new Grant(Role.EDITOR, Grant.Kind.ITEMS, "cart*")),
                null));
        SUBSCRIPTIONS.keySet().forEach(name -> admin.put("/applications/" + name, Map.of("profiles", List.of("eu"))));
    }

    private void subscribe(String application, List<String> services) {
        IssuedToken token = admin.post("/applications/" + application + "/tokens",
                Map.of("description", application + " in production"), IssuedToken.class);
        for (int n = 0; n < 3; n++) {
            RosterClient program = client(Credentials.token(token.secret())).subscriber(application + "-" + n).build();
            subscribers.add(program);
            services.forEach(service -> program.watch().service(service, state -> {}));
        }
    }

    private RosterClientBuilder client(Credentials credentials) {
        return RosterClient.builder().addresses(List.of(server)).credentials(credentials).namespace(PRODUCTION)
                .requestTimeout(Duration.ofMinutes(1)).retryFor(Duration.ofMinutes(1));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        subscribers.forEach(RosterClient::close);
        admin.client().close();
    }
}
