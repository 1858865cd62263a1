package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.cache.TokenIdentity.Slot;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Serves Consul's lookups from a server, caching the response, or else from the cache. Thread-safe. */
final class ConsulLookups {

    static final String INDEX = "X-Consul-Index";

    private static final Pattern PATHS = Pattern.compile("/v1/(agent/self|health/.*|catalog/.*|query/[^/]+/execute)");

    private static final Pattern LOCAL = Pattern
            .compile("/v1/agent/(services|checks|service/.+|health/service/(id|name)/.+)");

    private static final Pattern PASSING = Pattern.compile("(?<=[?&]passing)=(1|true)?(?=&|$)");

    /** The protocol's anonymous role does not hold in the API, so this caller cannot be re-validated there. */
    private static final TokenIdentity ANONYMOUS = new TokenIdentity("consul");

    /** How long a blocking query waits in an outage, since its client would repeat it at once. */
    private static final Duration HOLD = Duration.ofSeconds(1);

    private final Servers servers;
    private final AnswerCache cache;
    private final Callers callers;
    private final Lookups lookups;

    ConsulLookups(Servers servers, AnswerCache cache, Callers callers, Lookups lookups) {
        this.servers = servers;
        this.cache = cache;
        this.callers = callers;
        this.lookups = lookups;
    }

    /** Reads of keys are linearizable by default, and locks rely on that. */
    static boolean isOne(Exchange exchange) {
        return exchange.method().equals("GET") && !exchange.hasParameter("consistent")
                && (PATHS.matcher(exchange.path()).matches() || isLocal(exchange)
                        || (exchange.path().startsWith("/v1/kv/") && exchange.hasParameter("stale")));
    }

    private static boolean isLocal(Exchange exchange) {
        return LOCAL.matcher(exchange.path()).matches();
    }

    Outcome serve(Exchange exchange, UpstreamRequest request, Supplier<ConsulLocalState> local)
            throws IOException, RelayError, InterruptedException {
        boolean anonymous = request.authorization().isEmpty();
        TokenIdentity holder = anonymous ? ANONYMOUS : new TokenIdentity(request.authorization());
        Slot slot = holder
                .slot(PASSING.matcher(exchange.question("index", "hash", "token", "stale", "cached")).replaceAll("")
                        + (isLocal(exchange) && exchange.header("Accept").equals("text/plain") ? " text" : ""));
        long seen = indexOf(exchange.parameter("index").orElse(""));
        boolean blocks = seen > 0 || exchange.hasParameter("hash");
        try {
            if (lookups.tryServers(servers, request, slot, blocks ? null : Lookups.PATIENCE,
                    reply -> pass(exchange, reply, slot))) {
                return Outcome.PASSED;
            }
        } finally {
            if (!anonymous) {
                callers.remember(holder, request);
            }
        }
        if (blocks) {
            Thread.sleep(HOLD);
        }
        answerStale(exchange, slot, seen, local);
        return Outcome.STALE;
    }

    private void pass(Exchange exchange, UpstreamResponse reply, Slot slot) throws IOException, RelayError {
        boolean isVerdict = (reply.status() == 429 || reply.status() == 503) && isLocal(exchange)
                && !reply.header(INDEX).isEmpty();
        if (reply.status() == 200 || reply.status() == 404 || isVerdict) {
            // A proxy that has lost its servers may also return 404, or an HTML page.
            lookups.keepAndPass(exchange, reply, slot, reply.header(INDEX), !reply.header(INDEX).isEmpty()
                    || (reply.status() == 200 && reply.header("Content-Type").startsWith("application/json")));
            return;
        }
        if (reply.status() == 403) {
            cache.remove(slot);
        }
        exchange.pass(reply);
    }

    /** Returns 0 for none. The servers reject invalid values. */
    private static long indexOf(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private void answerStale(Exchange exchange, Slot slot, long seen, Supplier<ConsulLocalState> local)
            throws IOException, RelayError {
        lookups.fromCache(exchange, slot, (answer, age) -> {
            if (indexOf(answer.tag()) < seen) {
                throw new RelayError(RelayError.Kind.NO_SERVER,
                        "No server is reachable, and the cached response is older than the caller's index");
            }
            if (!answer.tag().isEmpty()) {
                exchange.setHeader(INDEX, answer.tag());
            }
            exchange.setHeader("X-Consul-KnownLeader", "false");
            exchange.setHeader("X-Consul-LastContact", Long.toString(age.toMillis()));
            return isLocal(exchange) && answer.status() != 404
                    ? local.get().update(URI.create(exchange.path()).getPath(), answer, age)
                    : answer;
        });
    }
}
