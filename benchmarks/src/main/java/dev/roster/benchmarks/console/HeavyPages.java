package dev.roster.benchmarks.console;

import dev.roster.api.security.Role;
import dev.roster.benchmarks.measure.Latencies;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Weight and server time of the heaviest pages of the console, each beside the main request of the API behind it.
 *
 * <p>One visitor asks one server over loopback, one request at a time, while nothing changes. All pages are warmed up before the
 * first is measured. Processor time is that of the whole server, with its compilers and its garbage collector.
 *
 * <p>Arguments: services (10,000), instances (100,000), bytes of the document (1,000,000), milliseconds for each page (3,000).
 */
public final class HeavyPages {
    private static final String PAGES = "/ns/default";
    private static final String API = "/namespaces/default";
    /** However slow a page is, it is asked for so often. */
    private static final int LEAST_REQUESTS = 5;

    private final Visitor visitor;
    private final ProcessHandle server;
    private final Duration time;

    private HeavyPages(Visitor visitor, ProcessHandle server, Duration time) {
        this.visitor = visitor;
        this.server = server;
        this.time = time;
    }

    private record HeavyPage(String name, Goal goal, HttpRequest page, HttpRequest api) {}

    private record Cost(Latencies latencies, double processorMillis, double wireKilobytes, double kilobytes) {}

    private enum Goal {
        LIST, DOCUMENT;

        boolean isMetBy(Cost cost) {
            return switch (this) {
                case LIST -> cost.latencies().millis(0.95) <= 150 && cost.wireKilobytes() <= 60;
                case DOCUMENT -> cost.processorMillis() <= 1000;
            };
        }
    }

    /** Runs it, and prints a table in Markdown. */
    public static void main(String[] args) throws IOException, InterruptedException {
        LargeNamespace namespace = new LargeNamespace(argument(args, 0, 10_000), argument(args, 1, 100_000),
                argument(args, 2, 1_000_000));
        try (RosterProcess server = RosterProcess.builder().untunedJvm().build()) {
            ProcessHandle process = ProcessHandle.of(server.start().awaitReady().pid()).orElseThrow();
            ProcessorUse filling = ProcessorUse.of(process);
            namespace.fill(server.client());
            System.out.printf(Locale.ROOT, "Filling took the server %.0f s of processor time.%n", filling.seconds());
            System.out.printf(Locale.ROOT,
                    "%,d services, %,d instances (%,d in the large service), a document of %,d bytes%n",
                    namespace.services(), namespace.instances(), namespace.instancesOfLarge(),
                    namespace.documentBytes());
            try (Visitor visitor = new Visitor(server.address(), server.issueToken(Role.ADMIN))) {
                visitor.signIn("admin", server.adminPassword());
                new HeavyPages(visitor, process,
                        Duration.ofMillis(argument(args, 3, 3000))).run(namespace);
            }
        }
    }

    private static int argument(String[] args, int index, int fallback) {
        return args.length > index ? Integer.parseInt(args[index]) : fallback;
    }

    private void run(LargeNamespace namespace) throws IOException, InterruptedException {
        List<HeavyPage> pages = pages(namespace);
        for (HeavyPage page : pages) {
            measure(page.page(), time);
        }
        System.out.println("""
                Goals: 150 ms (p95) and 60 KB on the wire; for the document 1,000 ms of processor time.

                | Page | Requests | KB on the wire | KB of HTML | p50 ms | p95 ms | Processor ms | API p50 ms | Page / API | Goal |
                | --- | --: | --: | --: | --: | --: | --: | --: | --: | --- |""");
        for (HeavyPage page : pages) {
            Cost cost = measure(page.page(), time);
            Latencies times = cost.latencies();
            double api = measure(page.api(), time.dividedBy(3)).latencies().millis(0.5);
            System.out.printf(Locale.ROOT, "| %s | %d | %.0f | %.0f | %.0f | %.0f | %.0f | %.1f | %.1f | %s |%n",
                    page.name(), times.count(),
                    cost.wireKilobytes(), cost.kilobytes(), times.millis(0.5), times.millis(0.95),
                    cost.processorMillis(), api,
                    times.millis(0.5) / api, page.goal().isMetBy(cost) ? "met" : "MISSED");
        }
    }

    private List<HeavyPage> pages(LargeNamespace namespace) throws IOException, InterruptedException {
        return List.of(
                page("overview", Goal.LIST, "", "/overview"),
                page("services", Goal.LIST, "/services", "/service-report?limit=100"),
                page("services, filtered", Goal.LIST, "/services?q=ce-1", "/service-report?limit=100&contains=ce-1"),
                page("the large service", Goal.LIST, "/services/large", "/services/large"),
                page("one of its instances", Goal.LIST, "/services/large/instances/large-1",
                        "/services/large/instances/large-1"),
                page("items", Goal.LIST, "/configs", "/config-adoption?limit=100"),
                new HeavyPage("search", Goal.LIST, visitor.page("/search?q=ce-1"), visitor.api("/search?text=ce-1")),
                new HeavyPage("audit log", Goal.LIST, visitor.page("/audit"), visitor.api("/audit?limit=100")),
                page("document: read", Goal.DOCUMENT, "/configs/document", "/configs/document"),
                page("document: open the editor", Goal.DOCUMENT, "/editor?item=document", "/configs/document"),
                review("document: review 1 changed line", namespace.document(1)),
                review("document: review all lines changed", namespace.document(Integer.MAX_VALUE)));
    }

    private HeavyPage page(String name, Goal goal, String page, String api) {
        return new HeavyPage(name, goal, visitor.page(PAGES + page), visitor.api(API + api));
    }

    private HeavyPage review(String name, String content) throws IOException, InterruptedException {
        return new HeavyPage(name, Goal.DOCUMENT,
                visitor.form(PAGES + "/editor",
                        Map.of("name", "document", "base", "1", "format", "YAML", "content", content)),
                visitor.api(API + "/configs/document/check",
                        "{\"format\":\"yaml\",\"content\":\"" + content.replace("\n", "\\n") + "\"}"));
    }

    private Cost measure(HttpRequest request, Duration duration) throws IOException, InterruptedException {
        HttpResponse<byte[]> first = visitor.send(request);
        Latencies latencies = new Latencies();
        ProcessorUse processor = ProcessorUse.of(server);
        long began = System.nanoTime();
        for (int sent = 0; sent < LEAST_REQUESTS || System.nanoTime() - began < duration.toNanos(); sent++) {
            long before = System.nanoTime();
            visitor.send(request);
            latencies.add(System.nanoTime() - before);
        }
        latencies.finish(System.nanoTime() - began);
        return new Cost(latencies, processor.micros(latencies.count()) / 1000, first.body().length / 1000.0,
                Visitor.unpacked(first).length / 1000.0);
    }
}
