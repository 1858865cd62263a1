package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.transport.LeaderCall;
import io.atomix.cluster.MemberId;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks the leader for its commit index and for the members that it finds stalled. The request is the caller's name. The response is
 * a line with the index, one with those members, separated by commas, and one with the {@linkplain DeadReplicas#silent
 * silent} read replicas. Lines that later versions add are ignored.
 */
public final class StallRelay {

    private final LeaderCall call;
    private final byte[] name;
    private volatile Supplier<Report> own = () -> Report.EMPTY;

    /** What the leader responds. */
    public record Report(long commitIndex, Set<String> stalled, Set<String> silentReplicas) {

        public static final Report EMPTY = new Report(0, Set.of(), Set.of());

        public byte[] encode() {
            return (commitIndex + "\n" + String.join(",", stalled) + "\n" + String.join(",", silentReplicas) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
        }

        public static Report decode(byte[] response) {
            String[] lines = new String(response, StandardCharsets.UTF_8).split("\n", -1);
            return new Report(Long.parseLong(lines[0]), names(lines[1]), names(lines[2]));
        }

        private static Set<String> names(String line) {
            return line.isEmpty() ? Set.of() : Set.of(line.split(","));
        }
    }

    public StallRelay(LeaderCall.Peers peers, Consumer<String> callers) {
        this.name = peers.self().id().getBytes(StandardCharsets.UTF_8);
        this.call = new LeaderCall(peers, "member/stalls", caller -> {
            callers.accept(new String(caller, StandardCharsets.UTF_8));
            return CompletableFuture.completedFuture(own.get().encode());
        });
    }

    /** Begins to respond to the other members, with these reports. */
    public void open(Supplier<Report> reports) {
        own = reports;
        call.open();
    }

    /** Fails unless a leader responds.  */
    public CompletableFuture<Report> ask() {
        return call.ask(name).thenApply(Report::decode);
    }

    /** Fails unless that member leads and has committed an entry of its term. */
    public CompletableFuture<?> askIfItLeads(MemberId member) {
        return call.ask(member, new byte[0]);
    }
}
