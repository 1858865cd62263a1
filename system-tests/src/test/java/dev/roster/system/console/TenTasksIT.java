package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.roster.system.console.CompanyConsole.PRODUCTION;
import static dev.roster.system.console.CompanyConsole.STAGING;
import static dev.roster.system.console.ConsoleBrowser.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.client.ConfigOperations;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Ten things that operators do often, each within a number of clicks, with and without script. Clicks count from the overview of
 * production. Typing with Enter is one click; typing alone is none.
 */
@ResourceLock(CompanyConsole.LOCK)
@Tag("long")
class TenTasksIT {
    @RegisterExtension
    static final CompanyConsole company = new CompanyConsole();

    private final Caller production = company.api();

    private record Task(String name, int mostClicks, Consumer<ConsoleBrowser> steps) {}

    @TestFactory
    Stream<DynamicTest> withScript() {
        return tasks(true);
    }

    @TestFactory
    Stream<DynamicTest> withoutScript() {
        return tasks(false);
    }

    private Stream<DynamicTest> tasks(boolean script) {
        ConsoleBrowser console = company.visit("orders-lead", PRODUCTION, script);
        return Stream.of(new Task("Say what is wrong in production", 0, this::sayWhatIsWrong),
                new Task("Say what the failing instances of orders have in common", 0, this::sayWhatTheyShare),
                new Task("Drain them", 5, this::drain),
                new Task("Find every item that names redis-1.internal", 1, this::findRedis),
                new Task("Say where the pool size of orders comes from", 3, this::tracePoolSize),
                new Task("Name the client that could not apply version 42, and why", 1, this::nameTheClient),
                new Task("Change a value in staging", 4, this::changeStaging),
                new Task("The same in production, which asks for review", 4, this::changeProduction),
                new Task("Approve a change set after reading it", 2, this::approve),
                new Task("Say in what orders differs between production and staging", 3, this::compare))
                .map(task -> dynamicTest(task.name(), () -> {
                    console.open(PRODUCTION);
                    task.steps().accept(console);
                    System.out.printf("%d of at most %d clicks %s script: %s%n", console.clicks(), task.mostClicks(),
                            script ? "with" : "without", task.name());
                    assertThat(console.clicks()).as(task.name()).isLessThanOrEqualTo(task.mostClicks());
                }));
    }

    private void sayWhatIsWrong(ConsoleBrowser console) {
        Map.of("orders", "3 of 12 instances are down", "search-sync", "protection threshold is reached",
                "billing-export",
                "changes too often",
                "cart-cache", "91 % full", "mail-relay", "lost its last instance", "catalog", "must be at most 200",
                "Higher limits", "not published")
                .forEach((what, why) -> assertThat(console.row(what, why)).isVisible());
    }

    private void sayWhatTheyShare(ConsoleBrowser console) {
        assertThat(console.row("orders", "All 3 run 4.13.0, and no other instance does.")).isInViewport();
    }

    private void drain(ConsoleBrowser console) {
        console.follow("See the 3 instances");
        console.click(console.field("Select all 3"));
        console.press("Drain…");
        console.page().getByLabel("Reason").fill("4.13.0 exhausts its pool");
        console.press("Drain 3 instances");

        List<String> draining = production.get("/services/orders", ServiceInstances.class).instances().stream()
                .filter(instance -> instance.status() == InstanceStatus.DRAINING).map(Instance::id).toList();
        try {
            assertThat(draining).containsExactlyInAnyOrder("orders-9", "orders-10", "orders-11");
            assertThat(console.main()).containsText("3 instances are draining");
        } finally {
            draining.forEach(id -> production.delete("/services/orders/instances/" + id + "/override"));
        }
    }

    private void findRedis(ConsoleBrowser console) {
        console.search("redis-1.internal");

        for (String place : List.of("cart:4", "cart:6", "checkout:6", "limits:3", "orders:13")) {
            assertThat(console.row(place, "production", "redis-1.internal")).isVisible();
        }
        assertThat(console.row("load-test:4", "staging")).isVisible();
    }

    /** The user does not know that orders runs with the profile eu. */
    private void tracePoolSize(ConsoleBrowser console) {
        console.follow("orders");
        console.follow("Effective configuration");

        assertThat(console.row("maximum-pool-size")).containsText(Pattern.compile("40\\s*orders-eu:4"));
    }

    private void nameTheClient(ConsoleBrowser console) {
        console.follow("See the client");

        assertThat(console.row("orders-4", "42", "orders.checkout.retries", "must be at most 2")).isInViewport();
    }

    private void changeStaging(ConsoleBrowser console) {
        changeTimeout(console, Company.STAGING);
        console.press("Publish 1 changed line to 3 clients");

        ConfigOperations staging = production.in(Company.STAGING).client().configs();
        ConfigItem published = staging.get("orders");
        staging.rollback("orders", published.version(), new RollbackRequest(1L, "as it was", null));
        assertThat(published.content()).contains("timeout: 9s");
        assertThat(console.main()).containsText("is published as version " + published.version());
    }

    private void changeProduction(ConsoleBrowser console) {
        changeTimeout(console, Company.PRODUCTION);
        console.press("Ask for review");

        assertThat(console.main()).containsText("“orders” waits for review");
        assertThat(console.row("timeout: 9s")).isVisible();
        assertThat(abandonShownChangeSet(console).status()).isEqualTo(ChangeSet.Status.IN_REVIEW);
    }

    private static void changeTimeout(ConsoleBrowser console, String namespace) {
        console.search("checkout.timeout");
        console.click(console.row("orders:16", namespace).getByText("Edit"));
        console.replace("timeout: 5s", "timeout: 9s");
        console.compare();
        assertThat(console.row("timeout: 9s")).isVisible();
    }

    private void approve(ConsoleBrowser console) {
        Caller author = production.as("payments-team");
        ChangeSet set = author.draft("More time for refunds", Map.of("refunds", "refunds:\n  within: P60D\n"));
        production.act(author.act(set, "request_review"), "approve");
        console.open(PRODUCTION);

        console.follow("More time for refunds");
        assertThat(console.row("within: P30D")).isVisible();
        assertThat(console.row("within: P60D")).isVisible();
        console.press("Approve 1 item");

        assertThat(console.main()).containsText("Change set approved.");
        assertThat(abandonShownChangeSet(console).status()).isEqualTo(ChangeSet.Status.APPROVED);
    }

    private void compare(ConsoleBrowser console) {
        console.click(link(console.row("orders", "could not apply"), "orders"));
        console.follow("Compare or copy to…");

        assertThat(console.row("spring.datasource.url", "orders-db.internal", "orders-db.staging.internal"))
                .isVisible();
        assertThat(console.row("maximum-pool-size", "40", "20")).isVisible();
        assertThat(console.row("logging.level.root", "warn", "info")).isVisible();
        assertThat(console.row("server.port")).hasCount(0);
    }

    /** Returns the change set as it was before. */
    private ChangeSet abandonShownChangeSet(ConsoleBrowser console) {
        String path = URI.create(console.page().url()).getPath();
        ChangeSet set = production.get("/change-sets" + path.substring(path.lastIndexOf('/')), ChangeSet.class);
        production.act(set, "abandon");
        return set;
    }
}
