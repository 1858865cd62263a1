package dev.roster.controller;

import dev.roster.client.RosterException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What currently fails, and since when. Each problem is logged when it begins, changes and ends. */
final class Problems {
    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    /** An error can quote a whole object, and all problems have to fit into one ConfigMap. */
    private static final int MAX_MESSAGE = 1000;

    private final Map<String, Failure> failures = new TreeMap<>();
    private final InstantSource clock;

    private record Failure(Instant since, String message) {}

    Problems(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void report(String subject, Throwable cause) {
        String whole = describe(cause).replace('\n', ' ');
        String message = whole.length() > MAX_MESSAGE ? whole.substring(0, MAX_MESSAGE) : whole;
        Failure before = failures.get(subject);
        if (before == null || !before.message().equals(message)) {
            LOG.warn("{}: {}", subject, message);
            LOG.debug("Cause", cause);
            failures.put(subject,
                    new Failure(before == null ? clock.instant().truncatedTo(ChronoUnit.SECONDS) : before.since(),
                            message));
        }
    }

    synchronized void resolve(String subject) {
        if (failures.remove(subject) != null) {
            LOG.info("{}: resolved", subject);
        }
    }

    /** Runs a task, and records whether it failed. */
    void attempt(String subject, Runnable task) {
        try {
            task.run();
            resolve(subject);
        } catch (RuntimeException e) {
            report(subject, e);
        }
    }

    synchronized Optional<Instant> since(String subject) {
        return Optional.ofNullable(failures.get(subject)).map(Failure::since);
    }

    synchronized List<String> list() {
        return failures.entrySet().stream().map(entry -> "%s, since %s: %s".formatted(entry.getKey(),
                entry.getValue().since(), entry.getValue().message())).toList();
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case KubernetesClientException e when e.getStatus() != null && e.getStatus().getMessage() != null ->
                e.getStatus().getMessage();
            case SyncException _,RosterException _ -> String.valueOf(failure.getMessage());
            default -> failure.getCause() == null ? failure.toString() : describe(failure.getCause());
        };
    }
}
