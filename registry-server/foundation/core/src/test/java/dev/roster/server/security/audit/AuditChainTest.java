package dev.roster.server.security.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditSink.AuditChange;
import dev.roster.server.security.AuditSink.Deed;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditSealer.AuditMark;
import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.security.audit.AuditTrail.AuditPage;
import dev.roster.server.security.audit.AuditTrail.AuditQuery;
import dev.roster.server.security.audit.AuditTrail.AuditVerdict;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What changes and their entries have to do with each other, and what is found out about a chain. */
class AuditChainTest extends AuditFixture {
    private static final Deed REFUSED = new Deed(null, "mallory", "203.0.113.5", "login", Map.of(), "unauthenticated",
            List.of(), null, null);

    @Test
    void storesAChangeAndItsEntryTogether() {
        put(1);
        long revision = local.revision();

        assertThat(local.store.view().count(AuditKeys.PENDING)).isEqualTo(1);
        sealer.round();

        assertThat(local.store.view().count(AuditKeys.PENDING)).isZero();
        AuditLink link = entries().getFirst();
        assertThat(link.number()).isEqualTo(1);
        assertThat(link.revision()).isEqualTo(revision);
        AuditEntry entry = link.entry();
        assertThat(entry.caller()).isEqualTo("the-editor");
        assertThat(entry.action()).isEqualTo("thing.put");
        assertThat(entry.target()).containsExactly(Map.entry("name", "n1"));
        assertThat(entry.outcome()).isEqualTo("done");
        assertThat(entry.changes()).containsExactly(new AuditChange("thing n1", "old", "new"));
        assertThat(entry.requestId()).isEqualTo("r1");
        assertThat(entry.at()).isEqualTo(local.clock.instant());
        assertThat(queueSize()).as("nothing is left to store").isZero();
    }

    private long queueSize() {
        long before = local.store.view().count(AuditKeys.PENDING);
        queue.flush(local.store);
        return local.store.view().count(AuditKeys.PENDING) - before;
    }

    @Test
    void storesNoEntryWithWhatWasNotDone() {
        act("x", Txn.when(List.of(Compare.exists(THING)), new PutKey(THING, Value.of("v"))), "version-mismatch");

        assertThat(local.store.view().count(AuditKeys.PENDING)).isZero();
        assertThat(queueSize()).isEqualTo(1);
        sealer.round();
        assertThat(entries()).singleElement()
                .satisfies(link -> assertThat(link.entry().outcome()).isEqualTo("version-mismatch"));
    }

    @Test
    void answersAsTheStoreDoes() {
        AuditContext.begin(ADMIN, "thing.put", Map.of(), null);

        var result = Outcome.await(store.commit(Txn.of(new PutKey(THING, Value.of("a")), new DeleteKeys(Key.of("b")))));

        assertThat(result.results()).hasSize(2);
        AuditContext.beginWithoutEntry();
        long before = local.store.view().count(AuditKeys.PENDING);
        Outcome.await(store.commit(Txn.of(new PutKey(THING, Value.of("c")))));
        assertThat(local.store.view().count(AuditKeys.PENDING)).as("outside of an act").isEqualTo(before);
    }

    @Test
    void chainsInTheOrderOfRevisions() {
        for (int i = 1; i <= 450; i++) {
            put(i);
        }
        sealer.round();

        assertThat(entries()).hasSize(450).extracting(link -> link.entry().target().get("name"))
                .startsWith("n1", "n2").endsWith("n450");
        AuditVerdict verdict = verify();
        assertThat(verdict.flaw()).isNull();
        assertThat(verdict.verified()).isEqualTo(450);
        assertThat(verdict.last()).isEqualTo(450);
        assertThat(verdict.head()).isEqualTo(entries().getLast().hash());
        assertThat(meters.counter("roster.audit.entries").count()).isEqualTo(450);
    }

    @Test
    void chainsEachEntryOnceWhileLeadersTakeTurnsAndTheHistoryIsCut() {
        AuditPolicy roomy = new AuditPolicy(100_000, Duration.ofDays(30));
        List<AuditSealer> leaders = List.of(sealer(roomy), sealer(roomy));
        int written = 0;
        for (int count : List.of(3, 5, 2500, 7, 300, 2100, 1, 4)) {
            for (int i = 0; i < count; i++) {
                put(++written);
            }
            if (count == 7) {
                Outcome.await(local.store.compact(new Compact(local.store.view().revision())));
            }

            leaders.get(count % 2).round();

            assertThat(verify().pending()).isZero();
            assertThat(verify().verified()).isEqualTo(written);
        }
        assertThat(LongStream.rangeClosed(1, written).mapToObj(number -> link(number).entry().target().get("name")))
                .doesNotHaveDuplicates();
    }

    @Test
    void anEntryIsPendingUntilItIsSealed() {
        put(1);

        assertThat(entries()).isEmpty();
        assertThat(verify().pending()).isEqualTo(1);
    }

    @Test
    void tellsTheFirstEntryThatWasChanged() {
        chain(10);
        AuditLink fifth = link(5);
        AuditEntry entry = fifth.entry();
        AuditEntry forged = new AuditEntry(entry.at(), entry.member(), "somebody", true, entry.role(), null,
                entry.address(), null, entry.action(), entry.target(), entry.outcome(), List.of(), null);
        put(AuditKeys.entry(5),
                new AuditLink(5, fifth.revision(), fifth.previous(), fifth.hash(), Value.of(forged.canonical()))
                        .write());

        assertFlaw(5, "was changed");
    }

    @Test
    void tellsWhereAChangedEntryWasHashedAnew() {
        chain(10);
        AuditLink forged = AuditLink.after(link(4).mark(), link(5).revision(), link(6).entry());
        put(AuditKeys.entry(5), forged.write());

        assertFlaw(6, "the entry before");
    }

    @Test
    void tellsAnEntryThatIsMissing() {
        chain(10);
        Outcome.await(local.store.commit(Txn.of(new DeleteKeys(AuditKeys.entry(7)))));

        assertFlaw(7, "missing");
    }

    @Test
    void tellsAnEndThatWasCutOff() {
        chain(10);
        Outcome.await(local.store.commit(Txn.of(new DeleteKeys(AuditKeys.entries(9, 10)))));

        assertFlaw(9, "missing");
    }

    @Test
    void tellsABeginningThatWasCutOff() {
        chain(10);
        Outcome.await(local.store.commit(Txn.of(new DeleteKeys(AuditKeys.entries(1, 3)))));

        assertFlaw(1, "missing");
    }

    @Test
    void tellsWhatIsNoEntry() {
        chain(3);
        put(AuditKeys.entry(2), Value.of("rubbish"));

        assertFlaw(2, "cannot be read");
    }

    private void put(Key key, Value value) {
        Outcome.await(local.store.commit(Txn.of(new PutKey(key, value))));
    }

    private void assertFlaw(long number, String problem) {
        AuditVerdict.Flaw flaw = Objects.requireNonNull(verify().flaw());
        assertThat(flaw.number()).isEqualTo(number);
        assertThat(flaw.problem()).contains(problem);
    }

    @Test
    void finds() {
        put(1);
        local.clock.advance(Duration.ofMinutes(1));
        put(2);
        log.record(ADMIN, "user.put", Map.of("user", "Eve"), "forbidden");
        queue.flush(local.store);
        sealer.round();

        assertThat(find(new AuditQuery("the-admin", null, null, null, null, null))).containsExactly(3L);
        assertThat(find(new AuditQuery(null, "thing.", null, null, null, null))).containsExactly(2L, 1L);
        assertThat(find(new AuditQuery(null, null, "forbidden", null, null, null))).containsExactly(3L);
        assertThat(find(new AuditQuery(null, null, "refused", null, null, null))).containsExactly(3L);
        assertThat(find(new AuditQuery(null, "lock.,thing.", null, null, null, null))).containsExactly(2L, 1L);
        assertThat(find(new AuditQuery(null, null, null, null, null, null, "elsewhere"))).isEmpty();
        assertThat(find(new AuditQuery(null, null, null, "eve", null, null))).containsExactly(3L);
        assertThat(find(new AuditQuery(null, null, null, "THING n2", null, null))).containsExactly(2L);
        assertThat(find(new AuditQuery(null, null, null, null, local.clock.instant(), null))).containsExactly(3L, 2L);
        assertThat(find(new AuditQuery(null, null, null, null, null, local.clock.instant()))).containsExactly(1L);

        AuditPage first = trail.list(ADMIN, ALL, 2, null, null);
        put(4);
        sealer.round();
        AuditPage rest = trail.list(ADMIN, ALL, 2, first.revision(), first.next());
        assertThat(first.entries()).extracting(AuditLink::number).containsExactly(3L, 2L);
        assertThat(rest.entries()).extracting(AuditLink::number).containsExactly(1L);
        assertThat(rest.next()).isNull();
        assertThatThrownBy(() -> trail.list(Callers.of(Role.EDITOR), ALL, 1, null, null))
                .isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> trail.verify(Callers.of(Role.EDITOR))).isInstanceOf(ForbiddenException.class);
    }

    @Test
    void keepsStrangersFromDrivingOthersOut() {
        for (int i = 0; i < 500; i++) {
            queue.add(REFUSED);
        }
        queue.flush(local.store);
        sealer.round();

        assertThat(entries()).hasSize(AuditQueue.MAX_LOGINS + 1);
        assertThat(entries()).anySatisfy(link -> {
            assertThat(link.entry().action()).isEqualTo("audit.omit");
            assertThat(link.entry().target()).containsEntry("entries", "440");
        });
        assertThat(meters.counter("roster.audit.omitted").count()).isEqualTo(440);
        local.clock.advance(Duration.ofMinutes(1));
        queue.add(REFUSED);
        assertThat(queueSize()).isEqualTo(1);
    }

    @Test
    void oneCallerCannotFillTheQueueOrANearlyFullDiskForOthers() {
        Caller flooder = new Caller("batch", Role.APPLICATION, Caller.Means.TOKEN, "127.0.0.1", null);
        Caller other = new Caller("ann", Role.EDITOR, Caller.Means.TOKEN, "127.0.0.1", null);
        for (int i = 0; i < AuditQueue.MAX_WAITING; i++) {
            log.record(flooder, "thing.put", Map.of(), "forbidden");
        }
        double omitted = meters.counter("roster.audit.omitted").count();
        log.record(other, "thing.put", Map.of(), "forbidden");
        assertThat(meters.counter("roster.audit.omitted").count()).isPositive().isEqualTo(omitted);

        for (int i = 0; i < 5; i++) {
            queue.flush(local.store);
        }
        diskIsLow = true;
        for (int i = 0; i < AuditQueue.MAX_FAILED_ON_LOW_DISK + 7; i++) {
            log.record(flooder, "thing.put", Map.of(), "disk-full");
        }
        log.record(other, "thing.put", Map.of(), "forbidden");
        assertThat(meters.counter("roster.audit.omitted").count()).isEqualTo(omitted + 7);
    }

    @Test
    void boundsWhatWaits() {
        for (int i = 0; i < AuditQueue.MAX_WAITING + 5; i++) {
            log.record(ADMIN, "thing.put", Map.of("name", "x".repeat(10_000)), "forbidden");
        }
        for (int i = 0; i < 10; i++) {
            queue.flush(local.store);
        }
        sealer(new AuditPolicy(5000, Duration.ofDays(30))).round();

        assertThat(entries().stream().filter(link -> link.entry().action().equals("thing.put"))).hasSize(1000)
                .allSatisfy(link -> assertThat(link.entry().target().get("name")).hasSize(256).endsWith("…"));
    }

    @Test
    void verifiesABackup() throws IOException {
        chain(20);
        Path good = backup("good");
        assertThat(AuditBackup.verify(good).flaw()).isNull();
        assertThat(AuditBackup.verify(good).verified()).isEqualTo(20);

        Outcome.await(local.store.commit(Txn.of(new DeleteKeys(AuditKeys.entry(8)))));
        Path bad = backup("bad");
        assertThat(Objects.requireNonNull(AuditBackup.verify(bad).flaw()).number()).isEqualTo(8);
    }

    private Path backup(String name) throws IOException {
        Path file = folder.resolve(name);
        ClusterState state = new ClusterState("c", "member-1", "member-1", 1, 1, List.of(), 1, true);
        try (OutputStream output = Files.newOutputStream(file)) {
            new Backups(local.store, () -> state, local.clock).begin().writeTo(output);
        }
        BackupFile.check(file);
        return file;
    }

    @Test
    void readsWhatItWrote() {
        AuditEntry entry = new AuditEntry(local.clock.instant(), "m", "c", false, "", "0123456789abcdef", "::1", null,
                "login", Map.of("b", "2", "a", "\uD83D\uDE00".repeat(200)), "done",
                List.of(new AuditChange("w", "b", "a")), null);

        assertThat(AuditEntry.read(entry.canonical())).isEqualTo(entry);
        AuditLink link = AuditLink.after(AuditMark.START, 7, entry);
        assertThat(link.isGenuine()).isTrue();
        KeyValue stored = new KeyValue(AuditKeys.entry(1), link.write(), new Revision(1),
                new Revision(1), 1, LeaseId.NONE);
        assertThat(AuditLink.read(stored).hash()).isEqualTo(link.hash());
        assertThat(AuditLink.read(stored).entry()).isEqualTo(entry);
    }
}
