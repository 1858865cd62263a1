package dev.roster.server.store.raft.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.LeaseId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test starts with the maximum of requests in flight. There is no network: the test responds for the leader. */
class KeepAliveBatcherTest {

    private static final LeaseId A = new LeaseId(1);
    private static final LeaseId B = new LeaseId(2);
    private static final LeaseId C = new LeaseId(3);

    private final List<List<LeaseId>> requests = new ArrayList<>();
    private final List<CompletableFuture<Set<LeaseId>>> responses = new ArrayList<>();
    private final KeepAliveBatcher batcher = new KeepAliveBatcher(ids -> {
        requests.add(List.copyOf(ids));
        responses.add(new CompletableFuture<>());
        return responses.getLast();
    });

    @BeforeEach
    void fillTheRequestsInFlight() {
        for (int i = 0; i < KeepAliveBatcher.MAX_IN_FLIGHT; i++) {
            var _ = batcher.keepAlive(List.of(A));
        }
        assertThat(requests).hasSize(KeepAliveBatcher.MAX_IN_FLIGHT);
        requests.clear();
    }

    @Test
    void sendsWaitingCallsTogetherAndGivesEachItsOwnResult() {
        var first = batcher.keepAlive(List.of(A));
        var second = batcher.keepAlive(List.of(B, C));
        assertThat(requests).isEmpty();

        responses.getFirst().complete(Set.of());

        assertThat(requests).containsExactly(List.of(A, B, C));
        assertThat(first).as("an earlier request for the same lease does not count").isNotDone();
        responses.getLast().complete(Set.of(C));
        assertThat(first).isCompletedWithValue(Set.of());
        assertThat(second).isCompletedWithValue(Set.of(C));
    }

    @Test
    void failsOnlyTheCallsOfAFailedRequest() {
        var failure = new IllegalStateException("no leader");
        var call = batcher.keepAlive(List.of(B));

        responses.getFirst().completeExceptionally(failure);
        assertThat(call).isNotDone();
        responses.getLast().completeExceptionally(failure);

        assertThat(call.exceptionNow()).isSameAs(failure);
    }

    @Test
    void waitsForAnUnresponsiveLeaderOnlyUntilTheNextTick() {
        var _ = batcher.keepAlive(List.of(B));

        batcher.tick();
        var _ = batcher.keepAlive(List.of(C));

        assertThat(requests).containsExactly(List.of(B), List.of(C));
    }

    @Test
    void sendsEmptyCallsAndThoseBeyondTheLimitAlone() {
        var _ = batcher.keepAlive(List.of());
        var _ = batcher.keepAlive(Collections.nCopies(KeepAliveBatcher.MAX_WAITING, B));
        var _ = batcher.keepAlive(List.of(C));

        assertThat(requests).containsExactly(List.of(), List.of(C));
    }

    @Test
    void leavesNothingWaitingOnceClosed() {
        var _ = batcher.keepAlive(List.of(A));

        batcher.close();
        var _ = batcher.keepAlive(List.of(B));
        var _ = batcher.keepAlive(List.of(C));

        assertThat(requests).containsExactly(List.of(A), List.of(B), List.of(C));
    }
}
