package dev.roster.benchmarks.console;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * What the pages have to show. The service {@code large} has a tenth of the instances, and one instance in 499 is down. There is an
 * item for every tenth service, and the item {@code document} has the size that is asked for.
 */
record LargeNamespace(int services, int instances, int documentBytes) {
    private static final int CLIENTS = 64;
    private static final int ONE_DOWN_IN = 499;

    LargeNamespace {
        if (services < 10 || instances < 2 * services || documentBytes < 1000) {
            throw new IllegalArgumentException(services + " services, " + instances + " instances, " + documentBytes
                    + " bytes: expected at least 10 services, twice as many instances, and 1000 bytes");
        }
    }

    int instancesOfLarge() {
        return instances / 10;
    }

    void fill(RosterClient client) {
        inParallel(instances, number -> register(client, number));
        inParallel(services / 10, number -> client.configs().create("service-" + number,
                yaml("redis:\n  host: redis-" + number % 7 + ".internal\nworkers: " + number + "\n")));
        client.configs().create("document", yaml(document(0)));
    }

    /** Returns the large document, with another value in so many of its first lines. */
    String document(int changedLines) {
        StringBuilder text = new StringBuilder();
        for (int line = 0; text.length() < documentBytes; line++) {
            text.append("route-%d: https://service-%d.internal:%d/api/v1/orders\n".formatted(line, line % services,
                    line < changedLines ? 8443 : 8080));
        }
        return text.toString();
    }

    private void register(RosterClient client, int number) {
        String service = number < instancesOfLarge() ? "large" : "service-" + number % (services - 1);
        client.api()
                .tell(ApiCall
                        .put("/namespaces/default/services/{service}/instances/{id}", service, service + "-" + number)
                        .body(Map.of("host", "10.%d.%d.%d".formatted(number >> 16, (number >> 8) & 255, number & 255),
                                "port", 8080,
                                "ttl", "PT1H", "zone", "zone-" + number % 4, "version", "1." + number % 2 + ".0",
                                "status", number % ONE_DOWN_IN == 0 ? "down" : "up")));
    }

    private static PublishRequest yaml(String content) {
        return new PublishRequest(ConfigFormat.YAML, content, "first version");
    }

    private static void inParallel(int times, IntConsumer work) {
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            CompletableFuture.allOf(IntStream.range(0, times)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> work.accept(number), threads))
                    .toArray(CompletableFuture<?>[]::new)).join();
        }
    }
}
