package dev.roster.server.render;

import dev.roster.client.RosterClient;
import dev.roster.server.render.FileReport.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of a folder of definitions current. Each file has its own thread, so a hanging command delays no
 * other. Never blocks the client's listeners, which may be shared. Thread-safe.
 */
public final class Renderer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Renderer.class);

    /** How long a thread gets to kill its command and clean up. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private final RosterClient client;
    private final MeterRegistry registry;
    private final List<FileKeeper> keepers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Meter> meters = new ArrayList<>();

    /**
     * The result of a dry run.
     *
     * @param report what would happen, as far as that is known without running a command
     * @param content empty if there would be none
     */
    public record Preview(FileReport report, String content) {}

    private Renderer(RosterClient client, MeterRegistry registry) {
        this.client = client;
        this.registry = registry;
    }

    /**
     * Reads the definitions and starts, without waiting for a server. Results are logged.
     *
     * @param client to be closed by the caller, after this
     * @throws InvalidDefinitionException if a definition or a template can't be used; then nothing has begun
     */
    public static Renderer start(Path folder, RosterClient client, MeterRegistry meters) {
        return start(folder, client, meters, Renderer::log);
    }

    /**
     * Starts like {@link #start(Path, RosterClient, MeterRegistry)}.
     *
     * @param news called on the file's thread for each write, and for each other outcome that differs from the last
     */
    public static Renderer start(Path folder, RosterClient client, MeterRegistry meters, Consumer<FileReport> news) {
        Renderer renderer = new Renderer(client, meters);
        for (FileDefinition file : DefinitionReader.readAll(folder)) {
            renderer.add(file.name(), new FileKeeper(file, client, System::nanoTime), news);
        }
        renderer.threads.forEach(Thread::start);
        return renderer;
    }

    /**
     * Updates each file once, in name order, without retries.
     *
     * @param patience how long a file waits for the servers; after one timeout, the remaining files do not wait
     * @throws InvalidDefinitionException if a definition or a template can't be used; then nothing was written
     */
    public static List<FileReport> once(Path folder, RosterClient client, Duration patience)
            throws InterruptedException {
        List<FileReport> reports = new ArrayList<>();
        for (FileDefinition file : DefinitionReader.readAll(folder)) {
            try (FileKeeper keeper = new FileKeeper(file, client, System::nanoTime)) {
                reports.add(keeper.once(left(patience, reports)));
            }
        }
        return reports;
    }

    /** Returns what {@link #once} would write. Neither writes nor runs anything. */
    public static List<Preview> preview(Path folder, RosterClient client, Duration patience)
            throws InterruptedException {
        List<Preview> previews = new ArrayList<>();
        for (FileDefinition file : DefinitionReader.readAll(folder)) {
            try (FileKeeper keeper = new FileKeeper(file, client, System::nanoTime)) {
                previews.add(keeper.preview(left(patience, previews.stream().map(Preview::report).toList())));
            }
        }
        return previews;
    }

    private static Duration left(Duration patience, List<FileReport> before) {
        return before.stream().anyMatch(report -> report.outcome() == Outcome.WAITING) ? Duration.ZERO : patience;
    }

    /** Returns the status of each file, in name order. Never blocks. */
    public List<FileReport> reports() {
        return keepers.stream().map(FileKeeper::report).toList();
    }

    private void add(String name, FileKeeper keeper, Consumer<FileReport> news) {
        Map<Outcome, Counter> runs = new EnumMap<>(Outcome.class);
        for (Outcome outcome : Outcome.values()) {
            runs.put(outcome,
                    Counter.builder("roster.render.runs")
                            .description("Render attempts: written, unchanged, waiting, template_failed, check_failed,"
                                    + " write_failed or reload_failed")
                            .tag("file", name).tag("outcome", outcome.tag()).register(registry));
        }
        meters.addAll(runs.values());
        meters.add(Gauge.builder("roster.render.behind", keeper, FileKeeper::secondsBehind).baseUnit("seconds")
                .description("Time for which a file has been out of date; 0 while it is current").tag("file", name)
                .register(registry));
        meters.add(Gauge.builder("roster.render.kept.services", keeper, FileKeeper::keptServices)
                .description("Empty services whose last instances remain in a file").tag("file", name)
                .register(registry));
        AtomicReference<FileReport> last = new AtomicReference<>(keeper.report());
        keepers.add(keeper);
        threads.add(Thread.ofPlatform().daemon().name("roster-render-" + name).unstarted(() -> keep(keeper, report -> {
            Objects.requireNonNull(runs.get(report.outcome())).increment();
            if (isNews(report, Objects.requireNonNull(last.getAndSet(report)))) {
                news.accept(report);
            }
        })));
    }

    /** Every file waits briefly for a new input; that is reported only while the servers are unreachable. */
    private boolean isNews(FileReport report, FileReport before) {
        return switch (report.outcome()) {
            case WRITTEN -> true;
            case WAITING -> !report.equals(before) && client.watch().status().failure() != null;
            default -> !report.equals(before);
        };
    }

    private static void keep(FileKeeper keeper, Consumer<FileReport> told) {
        try (keeper) {
            keeper.keep(told);
        } catch (InterruptedException e) {
            log.debug("Stopped");
        }
    }

    private static void log(FileReport report) {
        if (report.outcome().isCurrent()) {
            log.info("{}", report);
        } else {
            log.warn("{}", report);
        }
    }

    /** Stops and leaves the files as they are. A running command is killed; a pending reload runs at the next start. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join(STOP_PATIENCE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        meters.forEach(registry::remove);
    }
}
