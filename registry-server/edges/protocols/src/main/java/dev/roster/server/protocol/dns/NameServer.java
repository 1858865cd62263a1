package dev.roster.server.protocol.dns;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.FramedConnection;
import dev.roster.server.protocol.port.Frames;
import dev.roster.server.protocol.port.Routes;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/** Answers queries by UDP and TCP: from the zone, else from the forwarders. Thread-safe; never blocks. */
public final class NameServer {

    /** A question has at most 271 bytes; the rest is room for options of EDNS. */
    private static final int MAX_QUERY_BYTES = 2048;

    /** RFC 7766, section 6.2.3, asks for some seconds. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** Most aliases that are followed: instances may name each other's services as their hosts. */
    private static final int MAX_ALIASES = 3;

    private final Zone zone;
    private final Forwarders forwarders;
    private final DnsClientLimits askers;
    private final Consumer<Throwable> failures;
    private final Consumer<InetAddress> clients;
    private final MeterRegistry meters;
    private final Map<Series, Counter> counters = new ConcurrentHashMap<>();

    private record Series(boolean byUdp, String outcome) {}

    /**
     * Creates the server.
     *
     * @param failures receives the cause when the zone fails a query with {@code SERVFAIL}
     * @param clients receives the sender of each valid query from an allowed network
     */
    public NameServer(Zone zone, Forwarders forwarders, DnsClientLimits askers, Consumer<Throwable> failures,
            Consumer<InetAddress> clients, MeterRegistry meters) {
        this.zone = zone;
        this.forwarders = forwarders;
        this.askers = askers;
        this.failures = failures;
        this.clients = clients;
        this.meters = meters;
    }

    /** Returns what its port serves. */
    public Routes routes() {
        return new Routes(Protocol.DNS,
                new Frames(Short.BYTES, MAX_QUERY_BYTES, IDLE, this::accept, (from, message, reply) -> {
                    var _ = serve(from, message, true, reply);
                }));
    }

    /** A client outside the allowed networks gets one REFUSED, and cannot keep its connection with more queries. */
    private Frames.Handler accept(FramedConnection connection) {
        InetAddress from = InetAddress.ofLiteral(connection.peer().address());
        return message -> {
            if (!askers.include(from)) {
                connection.close();
            }
            return serve(from, message, false, connection::send);
        };
    }

    /** Sends the reply to a message, unless it is ignored. */
    CompletableFuture<?> serve(InetAddress from, byte[] message, boolean byUdp, Consumer<byte[]> reply) {
        Optional<Query> query = Query.read(message, byUdp);
        if (query.isEmpty()) {
            count(byUdp, "ignored");
            return CompletableFuture.completedFuture(null);
        }
        return replyTo(from, query.get()).thenAccept(reply);
    }

    private CompletableFuture<byte[]> replyTo(InetAddress from, Query query) {
        int fault = askers.include(from) ? query.fault() : Rcode.REFUSED;
        if (fault != Rcode.NOERROR) {
            return CompletableFuture.completedFuture(refuse(query, fault));
        }
        clients.accept(from);
        if (query.byUdp() && !askers.takeTurn(from)) {
            count(true, "limited");
            return CompletableFuture.completedFuture(query.referralToTcp());
        }
        return CompletableFuture.completedFuture(query.name())
                .thenCompose(name -> resolve(from, query, name, MAX_ALIASES))
                .thenApply(answer -> {
                    byte[] reply = query.reply(answer, forwarders.exist());
                    count(query.byUdp(), Rcode.string(answer.code()));
                    return reply;
                }).exceptionally(failure -> {
                    failures.accept(failure);
                    return refuse(query, Rcode.SERVFAIL);
                });
    }

    /** Follows aliases here, since stub resolvers do not. */
    private CompletableFuture<Answer> resolve(InetAddress from, Query query, Name name, int aliasesLeft) {
        Answer own = zone.answer(name, query.type(), query.maxBytes()).orElse(null);
        if (own == null) {
            return forwarders.exist() && query.wantsRecursion()
                    ? forwarders.ask(from, name, query.type())
                    : CompletableFuture.completedFuture(Answer.error(Rcode.REFUSED));
        }
        boolean follows = aliasesLeft > 0 && (query.type() == Type.A || query.type() == Type.AAAA);
        return own.alias().filter(_ -> follows)
                .map(alias -> resolve(from, query, alias, aliasesLeft - 1).thenApply(own::followedBy))
                .orElseGet(() -> CompletableFuture.completedFuture(own));
    }

    private byte[] refuse(Query query, int code) {
        count(query.byUdp(), Rcode.string(code));
        return query.refusal(code);
    }

    private void count(boolean byUdp, String outcome) {
        counters.computeIfAbsent(new Series(byUdp, outcome),
                _ -> Counter.builder("roster.dns.queries")
                        .description("DNS queries by lower-case response code, limited, or ignored if not a query")
                        .tags("transport", byUdp ? "udp" : "tcp", "outcome", outcome.toLowerCase(Locale.ROOT))
                        .register(meters))
                .increment();
    }
}
