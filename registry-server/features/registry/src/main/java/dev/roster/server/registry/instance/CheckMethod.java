package dev.roster.server.registry.instance;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Command.GrantLease;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How a check is run. Members connect only to the instance's host, so a check cannot target another one. */
public sealed interface CheckMethod {

    /**
     * A TTL check: the instance reports its own status and turns critical if no report arrives in time.
     *
     * @param ttl how long a report is valid, {@link GrantLease#MIN_TTL} to {@link GrantLease#MAX_TTL}
     */
    record Report(Duration ttl) implements CheckMethod {

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Report {
            if (ttl.compareTo(GrantLease.MIN_TTL) < 0 || ttl.compareTo(GrantLease.MAX_TTL) > 0) {
                throw new InvalidArgumentException("checks.ttl", ttl, GrantLease.MIN_TTL + " (1 second) to "
                        + GrantLease.MAX_TTL + " (1 day), as an ISO 8601 duration");
            }
        }
    }

    /** An active check: a member probes the instance. */
    sealed interface Call extends CheckMethod {

        /** Returns the port to probe, null for the main one. */
        @Nullable
        Integer port();

        /** Returns the TLS settings, null without TLS. */
        @Nullable
        CheckTls tls();

        Schedule schedule();
    }

    /**
     * A TCP check, which passes if the connection succeeds.
     *
     * @param port which port, 1 to 65535; null for the main one
     * @param schedule interval, timeout and thresholds
     */
    record Tcp(@Nullable Integer port, Schedule schedule) implements Call {

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Tcp {
            checkPort("checks.tcp.port", port);
        }

        @Override
        public @Nullable CheckTls tls() {
            return null;
        }
    }

    /**
     * An HTTP/1.1 check. Status 200 to 299 passes, 429 is a warning, all others are critical; redirects are not
     * followed.
     *
     * @param path path and query: begins with a slash, 1 to {@value #MAX_PATH_CHARACTERS} visible ASCII characters
     * @param port which port, 1 to 65535; null for the main one
     * @param tls TLS settings, null without TLS
     * @param schedule interval, timeout and thresholds
     * @param request method and headers
     * @param encryptedHeaders the headers as they are stored; the request has none then
     */
    record Http(String path, @Nullable Integer port, @Nullable CheckTls tls, Schedule schedule,
            CheckRequest request, @Nullable String encryptedHeaders) implements Call {

        /** Limit (Service discovery): Characters of an HTTP check's path. */
        public static final int MAX_PATH_CHARACTERS = 512;

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Http {
            boolean visible = path.chars().allMatch(c -> c > ' ' && c < 0x7F && c != '#');
            if (!path.startsWith("/") || path.length() > MAX_PATH_CHARACTERS || !visible) {
                throw new InvalidArgumentException("checks.http.path", path, "a path that begins with a slash, to "
                        + MAX_PATH_CHARACTERS + " visible ASCII characters, without #");
            }
            checkPort("checks.http.port", port);
        }

        /** Creates a check whose headers are not encrypted yet. */
        public Http(String path, @Nullable Integer port, @Nullable CheckTls tls, Schedule schedule,
                CheckRequest request) {
            this(path, port, tls, schedule, request, null);
        }

        /** Creates a check that sends a plain GET. */
        public Http(String path, @Nullable Integer port, @Nullable CheckTls tls, Schedule schedule) {
            this(path, port, tls, schedule, CheckRequest.PLAIN);
        }

        /** Returns a copy with another form of its headers. */
        public Http with(CheckRequest other, @Nullable String encrypted) {
            return new Http(path, port, tls, schedule, other, encrypted);
        }
    }

    /**
     * A gRPC check that calls {@code grpc.health.v1.Health/Check} (gRPC Health Checking Protocol). {@code SERVING}
     * passes, everything else is critical.
     *
     * @param service the gRPC service name, up to {@value #MAX_SERVICE_CHARACTERS} visible ASCII characters; empty for
     *     the server as a whole
     * @param port which port, 1 to 65535; null for the main one
     * @param tls TLS settings, null without TLS
     * @param schedule interval, timeout and thresholds
     */
    record Grpc(String service, @Nullable Integer port, @Nullable CheckTls tls, Schedule schedule) implements Call {

        /** Limit (Service discovery): Characters of a gRPC check's service. */
        public static final int MAX_SERVICE_CHARACTERS = 256;

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Grpc {
            boolean visible = service.chars().allMatch(c -> c > ' ' && c < 0x7F);
            if (service.length() > MAX_SERVICE_CHARACTERS || !visible) {
                throw new InvalidArgumentException("checks.grpc.service", service,
                        "to " + MAX_SERVICE_CHARACTERS + " visible ASCII characters");
            }
            checkPort("checks.grpc.port", port);
        }
    }

    /**
     * The timing of an active check, and how many results it takes to change the status.
     *
     * @param interval time between probes, 1 s to 1 hour
     * @param timeout limit for one probe, 100 ms to the interval
     * @param successes how many must pass in a row before the check does, 1 to {@value #MAX_IN_A_ROW}
     * @param failures how many must fail in a row before the check is critical, 1 to {@value #MAX_IN_A_ROW}
     */
    record Schedule(Duration interval, Duration timeout, int successes, int failures) {

        public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

        /** The default timeout, capped at the interval. */
        public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

        /** The default failure threshold. A single failure may be just a GC pause. */
        public static final int DEFAULT_FAILURES = 2;

        /** Limit (Service discovery): Highest {@code successes} or {@code failures} of a check. */
        public static final int MAX_IN_A_ROW = 10;

        /** Limit (Service discovery): Shortest interval of a check. */
        private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
        /** Limit (Service discovery): Longest interval of a check. */
        private static final Duration MAX_INTERVAL = Duration.ofHours(1);
        /** Limit (Service discovery): Shortest timeout of a check; the longest is its interval. */
        private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Schedule {
            if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
                throw new InvalidArgumentException("checks.interval", interval,
                        MIN_INTERVAL + " (1 second) to " + MAX_INTERVAL + " (1 hour), as an ISO 8601 duration");
            }
            if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(interval) > 0) {
                throw new InvalidArgumentException("checks.timeout", timeout,
                        MIN_TIMEOUT + " (100 milliseconds) to the interval, as an ISO 8601 duration");
            }
            checkInARow("checks.successes", successes);
            checkInARow("checks.failures", failures);
        }

        private static void checkInARow(String field, int count) {
            if (count < 1 || count > MAX_IN_A_ROW) {
                throw new InvalidArgumentException(field, count, "1 to " + MAX_IN_A_ROW);
            }
        }
    }

    private static void checkPort(String field, @Nullable Integer port) {
        if (port != null && (port < 1 || port > 65535)) {
            throw new InvalidArgumentException(field, port, "1 to 65535");
        }
    }
}
