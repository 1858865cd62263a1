package dev.roster.system.console;

import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives tests the console of the {@link Company}. All classes share one server and one Chromium, so they take the resource lock
 * {@link #LOCK}, and leave the company's story as they found it. Windows are closed after each test; one that fails leaves pictures.
 */
final class CompanyConsole implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    static final String LOCK = "company";
    static final String PRODUCTION = "/console/ns/" + Company.PRODUCTION;
    static final String STAGING = "/console/ns/" + Company.STAGING;

    /** After the last of these the company ends: its checks and heartbeats would slow down all other tests. */
    private static final Set<Class<?>> TO_COME = new HashSet<>(
            List.of(EveryPageIT.class, KeyboardIT.class, NothingIsLostIT.class, TenTasksIT.class));

    private final List<ConsoleBrowser> windows = new ArrayList<>();
    private Shared shared;

    /** JUnit closes it at the latest when all tests have run. */
    private record Shared(Chromium chromium, RosterProcess server, Company company) implements AutoCloseable {
        static Shared start() {
            Chromium chromium = new Chromium();
            RosterProcess server = RosterProcess.builder().startTimeout(Duration.ofMinutes(3)).build().start()
                    .awaitReady();
            Company company = new Company(server.address(), server.adminPassword());
            company.start();
            return new Shared(chromium, server, company);
        }

        @Override
        public void close() {
            try (chromium; server) {
                company.close();
            }
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        shared = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Shared.class, key -> Shared.start(), Shared.class);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        TO_COME.remove(context.getRequiredTestClass());
        if (TO_COME.isEmpty() && shared != null) {
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).remove(Shared.class);
            shared.close();
        }
    }

    /** Opens a window in which a user has signed in, at an address. */
    ConsoleBrowser visit(String user, String path, boolean script) {
        ConsoleBrowser window = shared.chromium().window(shared.server().address(), script);
        windows.add(window);
        window.open(path);
        window.signInHere(user, Company.PASSWORD);
        return window;
    }

    /** Returns the user {@code admin} in production. */
    Caller api() {
        return shared.company().admin();
    }

    /** Kills the server, and starts it again afterwards. */
    void withoutServer(Runnable steps) {
        shared.server().kill();
        try {
            steps.run();
        } finally {
            shared.server().restart();
            shared.company().report();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        while (!windows.isEmpty()) {
            try (ConsoleBrowser window = windows.removeLast()) {
                if (context.getExecutionException().isPresent()) {
                    window.screenshot("failed-" + context.getRequiredTestMethod().getName() + "-" + windows.size());
                }
            }
        }
    }
}
