package dev.roster.system.console;

import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The configuration of the {@link Company}: its items, the changes that are under way, and what clients report. */
final class CompanyConfiguration {
    private static final String APPLICATION = """
            # For all applications
            server:
              port: 8080
              shutdown: graceful
              tomcat:
                threads:
                  max: 200
            spring:
              data:
                redis:
                  host: redis-2.internal
                  timeout: 2s
              datasource:
                username: app
                hikari:
                  maximum-pool-size: 10
              jackson:
                time-zone: UTC
            logging:
              level:
                root: warn
            """;
    private static final String ORDERS = """
            # Orders
            server:
              shutdown: graceful
            spring:
              datasource:
                url: jdbc:postgresql://orders-db.internal/orders
                username: orders
                password: "{secret}not-a-real-one"
                hikari:
                  maximum-pool-size: 20
              data:
                redis:
                  host: redis-1.internal
            orders:
              checkout:
                timeout: 5s
                retries: 2
            """;
    private static final String REDIS = "spring:\n  data:\n    redis:\n      host: redis-1.internal\n";
    private static final String PAYMENTS = "payments:\n  bank:\n    url: https://bank.internal\n    timeout: 5s\n";
    private static final String CHECKOUT = "checkout:\n  wait-for-payment: 8s\n" + REDIS;
    private static final String LIMITS = "limits:\n  basket: 100\n  store: redis://redis-1.internal/2\n";

    private CompanyConfiguration() {}

    static void publish(Caller admin) {
        Caller lead = admin.as("orders-lead");
        items(admin.as("platform-oncall"));
        staging(lead.in(Company.STAGING));
        orders(lead);
        missedSchedule(admin.as("platform-oncall"));
        admin.put("/publish-rules", Map.of("reviewRequired", true, "approvals", 2));
        reviews(admin.as("payments-team"), admin.as("checkout-team"), lead);
        lead.client().configs().create("fraud-rules",
                new PublishRequest(ConfigFormat.JSON, "{\"maxAmount\": 500}\n", "lower limit",
                        "stolen cards are being tried"));
    }

    private static void items(Caller author) {
        for (int i = 0; i < 70; i++) {
            author.publish(CompanyServices.ORDINARY.get(i * 4), 0, "workers: " + (2 + i % 7) + "\n", "first version");
        }
        author.publish(Company.LONG_NAME, 0, "report: \"invoice\u202Efdp.exe\"\n", "name of the report");
        author.publish("application", 0, APPLICATION, "graceful shutdown for everybody");
        author.publish("application-eu", 0, "spring:\n  jackson:\n    time-zone: Europe/Berlin\n", "local time");
        author.publish("payments", 0, PAYMENTS, "first version");
        author.publish("payments-eu", 0, "payments:\n  bank:\n    timeout: 5s\n", "first version");
        author.publish("checkout", 0, CHECKOUT, "first version");
        author.publish("delivery", 0, "slots:\n  hold: PT10M\n", "first version");
        author.publish("cart", 0, REDIS + "cart:\n  nodes: redis-1.internal:6379,redis-3.internal:6379\n",
                "second node");
        author.publish("limits", 0, LIMITS, "first version");
        author.publish("vouchers", 0, "enabled: false\n", "first version");
        author.client().configs().delete("vouchers", 1);
        author.publish("catalog", 0, "catalog:\n  page-size: 100\n", "first version");
        author.put("/configs/payments/details", Map.of("owner", "payments-team", "labels", Map.of("team", "payments")));
    }

    private static void staging(Caller author) {
        author.publish("application", 0, APPLICATION.replace("warn", "info"), "more in the log");
        author.publish("orders", 0, ORDERS.replace(".internal", ".staging.internal"), "first version");
        author.publish("load-test", 0, REDIS, "first version");
    }

    /** Version 42 is current, and four clients try 43. */
    private static void orders(Caller author) {
        author.publish("orders", 0, ORDERS, "first version");
        String stored = author.client().configs().getForEditing("orders").content();
        for (int base = 1; base < 41; base++) {
            int pool = 60 - base;
            author.publish("orders", base, stored.replace("size: 20", "size: " + pool), "pool of " + pool);
        }
        author.publish("orders-eu", 0, "spring:\n  datasource:\n    hikari:\n      maximum-pool-size: 40\n",
                "pool for the sale");
        author.put("/configs/orders/details", Map.of("owner", "orders-team", "labels", Map.of("team", "orders"),
                "description", "Where orders go, and how long they wait for the bank."));
        String current = stored.replace("retries: 2", "retries: 3");
        author.publish("orders", 41, current, "retries against the bank");
        author.publish("catalog", 1, "catalog:\n  page-size: 500\n", "larger pages for the sale");
        List<String> first = List.of("orders-0", "orders-1", "orders-2", "orders-3");
        author.startGrayRelease("orders", 42, Map.of("format", "yaml", "comment", "longer time-out",
                "content", current.replace("timeout: 5s", "timeout: 8s"),
                "steps",
                List.of(Map.of("instances", first, "bake", "PT6H"), Map.of("percentage", 60, "bake", "PT1H"))));
    }

    /** Somebody publishes an item before the time of a change set that has a draft of it. */
    private static void missedSchedule(Caller author) {
        ChangeSet set = author.draft("Higher limits", Map.of("limits", LIMITS.replace("100", "200")));
        author.act(set, Map.of("action", "schedule", "publishAt", Instant.now().plusSeconds(4)));
        author.publish("limits", 1, LIMITS + "  partners: 20\n", "limits for partners");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> author.get("/change-sets/" + set.id(), ChangeSet.class).failure() != null);
    }

    private static void reviews(Caller author, Caller reviewer, Caller lead) {
        ChangeSet sale = author.draft("Longer time-outs for the sale", Map.of("checkout", CHECKOUT.replace("8s", "15s"),
                "payments-eu", "payments:\n  bank:\n    timeout: 12s\n", "delivery", "slots:\n  hold: PT20M\n"));
        reviewer.act(author.act(sale, "request_review"),
                Map.of("action", "approve", "comment", "fits the new progress bar"));

        ChangeSet bank = author.draft("New bank endpoint", Map.of("payments", PAYMENTS.replace("//bank", "//bank-2")));
        author.act(lead.act(reviewer.act(author.act(bank, "request_review"), "approve"), "approve"),
                Map.of("action", "schedule", "publishAt", Instant.now().plus(Duration.ofHours(8))));

        lead.draft("Pools for January",
                Map.of("orders-eu", "spring:\n  datasource:\n    hikari:\n      maximum-pool-size: 25\n"));

        ChangeSet refunds = author.draft("Refunds within 30 days", Map.of("refunds", "refunds:\n  within: P30D\n"));
        author.act(lead.act(reviewer.act(author.act(refunds, "request_review"), "approve"), "approve"), "publish");
    }

    /** Reports for all clients. They stay at the versions of the story, whatever is published later. */
    static void report(Caller admin) {
        for (int n = 0; n < 12; n++) {
            report(admin, "orders", n,
                    List.of(applied("application", 1), applied("application-eu", 1), applied("orders-eu", 1),
                            n == 4
                                    ? failed("orders", 42, "orders.checkout.retries",
                                            "must be at most 2 while bulk mode is on")
                                    : applied("orders", n < 4 ? 43 : 42)));
        }
        for (int n = 0; n < 9; n++) {
            report(admin, "catalog", n, List.of(applied("application", 1),
                    n < 2 ? failed("catalog", 2, "catalog.page-size", "must be at most 200") : applied("catalog", 2)));
        }
        for (int n = 0; n < 3; n++) {
            report(admin, "checkout", n,
                    List.of(applied("application", 1), applied("checkout", 1), applied("limits", 2)));
            report(admin, "payments", n,
                    List.of(applied("application", 1), applied("payments", 1), applied("payments-eu", 1)));
            report(admin.in(Company.STAGING), "orders", n, List.of(applied("application", 1), applied("orders", 1)));
        }
    }

    private static void report(Caller caller, String application, int number, List<Map<String, ?>> items) {
        caller.as("clients").put("/config-reports/" + application + "-" + number,
                Map.of("application", application, "items", items));
    }

    private static Map<String, ?> applied(String item, int version) {
        return Map.of("name", item, "fetchedVersion", version, "appliedVersion", version);
    }

    private static Map<String, ?> failed(String item, int version, String property, String message) {
        return Map.of("name", item, "fetchedVersion", version, "appliedVersion", version - 1,
                "errors", List.of(Map.of("property", property, "message", message)));
    }
}
