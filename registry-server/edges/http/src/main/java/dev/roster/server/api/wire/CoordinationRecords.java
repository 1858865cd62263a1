package dev.roster.server.api.wire;

import dev.roster.api.coordination.Claim;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.QueueState;
import dev.roster.server.coordination.Claims.ClaimStatus;
import dev.roster.server.coordination.Counters.Counted;
import dev.roster.server.coordination.OpenSession;
import dev.roster.server.coordination.OrderedClaims;
import dev.roster.server.coordination.Queues.QueueLoad;
import dev.roster.server.coordination.StoredClaim;
import java.util.List;
import java.util.stream.IntStream;

/** Sessions, claims, queues and counters, as records of the API. */
public final class CoordinationRecords {

    /** Maximum claims listed per lock, election or semaphore. */
    private static final int MAX_LISTED_CLAIMS = 5;

    private CoordinationRecords() {}

    /** Returns a session. */
    public static CoordinationSession session(OpenSession session) {
        return new CoordinationSession(session.namespace().value(), session.id().value(), session.ttl(),
                session.name(), session.owner(), session.openedAt(), session.revision());
    }

    /** Returns a claim with its place in the queue. */
    public static Claim claim(ClaimStatus status) {
        return claim(status.claim(), status.position());
    }

    /** Returns all holders and waiters. */
    public static ClaimQueue queue(OrderedClaims line) {
        int limit = limit(line);
        return new ClaimQueue(line.target().namespace().value(), line.target().name().value(), line.revision(), limit,
                limit - line.taken(), claims(line, line.claims().size()));
    }

    /** Returns the summary for a list. */
    public static ClaimSummary summary(OrderedClaims line) {
        return new ClaimSummary(line.target().namespace().value(), line.target().name().value(), limit(line),
                line.taken(), line.claims().size() - line.holding(), claims(line, MAX_LISTED_CLAIMS));
    }

    /** Returns the state of a queue. */
    public static QueueState state(QueueLoad load) {
        return new QueueState(load.queue().namespace().value(), load.queue().name().value(), load.size(), load.taken(),
                load.capacity(), load.revision(), load.oldestOfferedAt());
    }

    /** Returns the value of a counter. */
    public static Counter counter(Counted counted) {
        return new Counter(counted.key().namespace().value(), counted.key().name().value(), counted.value(),
                counted.revision());
    }

    private static List<Claim> claims(OrderedClaims line, int most) {
        int holding = line.holding();
        return IntStream.range(0, Math.min(most, line.claims().size()))
                .mapToObj(i -> claim(line.claims().get(i), Math.max(0, i - holding + 1))).toList();
    }

    private static int limit(OrderedClaims line) {
        Integer limit = line.limit();
        return limit == null ? 0 : limit;
    }

    private static Claim claim(StoredClaim claim, int position) {
        boolean held = position == 0;
        return new Claim(claim.id().value(), claim.session().value(), claim.sessionName(), claim.owner(), held,
                position, held ? claim.created() : null, claim.permits(), claim.value(), claim.since(),
                claim.modified());
    }
}
