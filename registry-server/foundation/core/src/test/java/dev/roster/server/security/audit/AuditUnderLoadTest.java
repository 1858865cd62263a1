package dev.roster.server.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The audit log stays bounded while writes never pause. */
class AuditUnderLoadTest extends AuditFixture {

    private static final AuditPolicy POLICY = new AuditPolicy(1000, Duration.ofDays(30));

    @Test
    void dropsOldEntriesWhileThereIsABacklog() {
        IntStream.range(0, 10_000).forEach(this::put);
        AtomicLong longest = new AtomicLong();

        new AuditSealer(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                longest.accumulateAndGet(view().count(AuditKeys.ENTRIES), Math::max);
                return super.commit(txn);
            }
        }, writer, POLICY, () -> false, local.clock, meters).round();

        assertThat(longest.get()).isLessThanOrEqualTo(3000);
        assertThat(verify().flaw()).isNull();
    }

    /** A thousand clients add a thousand entries in the time of one commit. */
    @Test
    void sealsManyBatchesInTheTimeOfOneCommit() {
        IntStream.range(0, 5 * AuditSealer.BATCH).forEach(this::put);
        AtomicInteger proposed = new AtomicInteger();
        CompletableFuture<Boolean> all = new CompletableFuture<Boolean>().orTimeout(30, TimeUnit.SECONDS);

        new AuditSealer(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                CompletableFuture<TxnResult> result = super.commit(txn);
                if (proposed.incrementAndGet() == 5) {
                    all.complete(true);
                }
                return all.thenCompose(_ -> result);
            }
        }, writer, POLICY, () -> false, local.clock, meters).round();

        assertThat(entries()).hasSize(5 * AuditSealer.BATCH);
        assertThat(verify().flaw()).isNull();
    }
}
