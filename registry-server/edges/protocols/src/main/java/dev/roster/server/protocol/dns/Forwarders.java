package dev.roster.server.protocol.dns;

import dev.roster.server.platform.FairLimit;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * The upstream resolvers for names outside the zone, tried in turn, starting with the one that responded last. They get
 * a new query with only the client's name and type. Nothing is cached. Thread-safe; never blocks.
 */
public final class Forwarders {

    /**
     * Limit (DNS): Queries that wait for forwarders; more get {@code SERVFAIL}.
     *
     * <p>Maximum queries in flight, each with a socket. This also ends a loop with a resolver that forwards to us.
     */
    static final int MAX_PENDING = 256;

    /** For each resolver: clients commonly wait 5 s, which leaves time for a second one. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final List<Function<Message, CompletionStage<Message>>> resolvers;
    private final FairLimit<InetAddress> pending = new FairLimit<>(MAX_PENDING);
    private volatile int preferred;

    Forwarders(List<Function<Message, CompletionStage<Message>>> resolvers) {
        this.resolvers = List.copyOf(resolvers);
    }

    /** Returns forwarders for some addresses, possibly none. They use UDP, and TCP for large responses. */
    public static Forwarders at(List<InetSocketAddress> addresses) {
        return new Forwarders(addresses.stream().map(Forwarders::resolver).toList());
    }

    private static Function<Message, CompletionStage<Message>> resolver(InetSocketAddress address) {
        Resolver resolver = new SimpleResolver(address);
        resolver.setTimeout(PATIENCE);
        resolver.setEDNS(0, Query.MAX_UDP_BYTES, 0, List.of());
        return resolver::sendAsync;
    }

    boolean exist() {
        return !resolvers.isEmpty();
    }

    /** Queries the forwarders; a failure is an answer with {@link Rcode#SERVFAIL}. */
    CompletableFuture<Answer> ask(InetAddress client, Name name, int type) {
        if (!pending.tryTake(client, 1)) {
            return CompletableFuture.completedFuture(Answer.error(Rcode.SERVFAIL));
        }
        return askInTurn(Record.newRecord(name, type, DClass.IN), preferred, resolvers.size())
                .whenComplete((_, _) -> pending.give(client, 1));
    }

    private CompletableFuture<Answer> askInTurn(Record question, int index, int left) {
        if (left == 0) {
            return CompletableFuture.completedFuture(Answer.error(Rcode.SERVFAIL));
        }
        return CompletableFuture.completedFuture(Message.newQuery(question)).thenCompose(resolvers.get(index))
                .thenApply(Forwarders::answer).exceptionally(_ -> Answer.error(Rcode.SERVFAIL)).thenCompose(answer -> {
                    if (answer.code() != Rcode.NOERROR && answer.code() != Rcode.NXDOMAIN) {
                        return askInTurn(question, (index + 1) % resolvers.size(), left - 1);
                    }
                    preferred = index;
                    return CompletableFuture.completedFuture(answer);
                });
    }

    private static Answer answer(Message reply) {
        return new Answer(reply.getRcode(), false, reply.getSection(Section.ANSWER),
                reply.getSection(Section.AUTHORITY),
                reply.getSection(Section.ADDITIONAL).stream().filter(one -> Type.isRR(one.getType())).toList());
    }
}
