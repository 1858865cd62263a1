package dev.roster.server.agent.services;

import dev.roster.server.agent.FailureSource;
import dev.roster.server.argument.InvalidArgumentException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Registers labelled Docker containers, on its own thread. An event only triggers a new listing, so missed or duplicate
 * events do no harm.
 */
public final class Containers implements FailureSource, AutoCloseable {
    /** How long containers without a check stay registered while the engine is unreachable, as during its restart. */
    static final Duration BELIEVED = Duration.ofSeconds(30);

    /** The engine may send an event before its list reflects it. */
    private static final Duration ONCE_MORE_AFTER = Duration.ofSeconds(1);

    private static final Duration LIST_EVERY = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Logger log = LoggerFactory.getLogger(Containers.class);

    private final Path socket;
    private final DockerEngine engine;
    private final Defaults defaults;
    private final Consumer<List<Definition>> registrations;
    private final InstantSource clock;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;
    private volatile List<String> troubles = List.of();

    // Confined to the thread.
    private List<Definition> running = List.of();

    /** Starts the thread. The engine need not be running yet. */
    public Containers(Path socket, Defaults defaults, Registrations registrations, InstantSource clock,
            ThreadFactory threads) {
        this(socket, defaults, registrations.source(), clock, threads);
    }

    Containers(Path socket, Defaults defaults, Consumer<List<Definition>> registrations, InstantSource clock,
            ThreadFactory threads) {
        this.socket = socket;
        this.engine = new DockerEngine(socket);
        this.defaults = defaults;
        this.registrations = registrations;
        this.clock = clock;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    private void run() {
        Instant awaySince = null;
        try {
            while (true) {
                try {
                    String version = engine.version();
                    take(engine.containers(version));
                    awaySince = null;
                    follow(version);
                } catch (IOException e) {
                    if (awaySince == null) {
                        awaySince = clock.instant();
                        say(List.of("Docker does not respond at " + socket + ": " + e.getMessage()
                                + ". Start it, or let the agent's user open the socket"));
                    } else if (Duration.between(awaySince, clock.instant()).compareTo(BELIEVED) > 0) {
                        registrations.accept(running.stream().filter(one -> !one.checks().isEmpty()).toList());
                    }
                }
                Thread.sleep(RETRY);
            }
        } catch (InterruptedException e) {
            log.debug("Containers are no longer watched");
        }
    }

    /** Returns when the stream of events has ended. */
    private void follow(String version) throws IOException, InterruptedException {
        CompletableFuture<?> stream = engine.follow(version, () -> {
            if (news.availablePermits() == 0) {
                news.release();
            }
        });
        try {
            boolean told = true;
            while (!stream.isDone()) {
                told = news.tryAcquire((told ? ONCE_MORE_AFTER : LIST_EVERY).toNanos(), TimeUnit.NANOSECONDS);
                take(engine.containers(version));
            }
        } finally {
            stream.cancel(false);
        }
    }

    private void take(JsonNode containers) {
        List<Definition> found = new ArrayList<>();
        List<String> flaws = new ArrayList<>();
        for (JsonNode container : containers) {
            ContainerLabels labels = new ContainerLabels(container, defaults);
            try {
                found.add(labels.definition());
            } catch (InvalidArgumentException e) {
                String value = e.value();
                flaws.add("The container " + labels.name() + " is not registered: its label " + ContainerLabels.PREFIX
                        + Fields.shortened(e.field().replace("checks.", "check.").replace("http.path", "http")) + " is "
                        + (value == null ? "missing" : "'" + Fields.shortened(value) + "'") + ", expected "
                        + e.expected());
            }
        }
        running = found;
        say(flaws);
        registrations.accept(found);
    }

    private void say(List<String> now) {
        now.stream().filter(trouble -> !troubles.contains(trouble)).forEach(trouble -> log.error("{}", trouble));
        troubles = List.copyOf(now);
    }

    @Override
    public List<String> troubles() {
        return troubles;
    }

    @Override
    public void close() {
        thread.interrupt();
        engine.close();
    }
}
