package dev.roster.server.kv.znodes;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.znodes.Sessions.Ticket;
import dev.roster.server.kv.znodes.Watcher.Mode;
import dev.roster.server.kv.znodes.Znode.Kind;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two members on one store in memory, on the thread of the test. The store's own watches never run. */
@Timeout(60)
class ZnodesTest {

    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final Access ADMIN = new Access(
            new Caller("admin", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null), List.of(), false);
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final MovableClock clock = new MovableClock();
    private final Random random = new Random(1);
    private final LocalReplicator replicator = new LocalReplicator(Runnable::run, clock);
    private final Store store = new ReplicatedStore(replicator, _ -> {});
    private final Queue<Runnable> beforeCommits = new ArrayDeque<>();
    private final List<String> told = new ArrayList<>();
    private final Znodes there = member(store);
    private final Znodes here = member(new ForwardingStore(store) {
        @Override
        public CompletableFuture<TxnResult> commit(Txn txn) {
            Optional.ofNullable(beforeCommits.poll()).ifPresent(Runnable::run);
            return super.commit(txn);
        }
    });
    private final Ticket ticket = new Ticket(7, ByteBuffer.allocate(0));
    private final Session mine = await(here.sessions().begin(ADMIN.caller(), ticket, TIMEOUT));
    private final Session theirs = await(
            there.sessions().begin(ADMIN.caller(), there.sessions().draw(), Duration.ofHours(1)));

    @BeforeEach
    void needNoAuditEntries() {
        AuditContext.beginWithoutEntry();
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    @Test
    void decidesAnewWhenAnotherMemberWasFirst() {
        Change next = new Change.Create("/n", null, Acl.OPEN, Kind.PERSISTENT, true, 0);
        beforeCommits.addAll(Collections.nCopies(2, () -> writeThere(next)));

        assertThat(write(next).steps().getFirst().path()).isEqualTo("/n0000000002");
        assertThat(store.view().count(KeyRange.prefix(here.tree().own("line/")))).isZero();
    }

    @Test
    void refusesNothingByAReplicaThatIsBehind() {
        beforeCommits.add(() -> writeThere(create("/a", Kind.PERSISTENT)));

        write(new Change.Delete("/a", 0));

        assertThat(children("/")).containsExactly("zookeeper");
    }

    @Test
    void keepsTheConnectionOfAWriteThatAFullStoreRefuses() {
        watcher();
        write(create("/a", Kind.PERSISTENT));
        beforeCommits.add(() -> {
            throw new StateFullException(1, Duration.ZERO);
        });

        assertRefused(Reason.QUOTA_EXCEEDED, () -> write(create("/b", Kind.PERSISTENT)));
        write(new Change.Delete("/a", 0));

        assertThat(children("/")).containsExactly("zookeeper");
        assertThat(told).isEmpty();
    }

    @Test
    void makesNoWriteOfAConnectionThatHasLostItsSessionToAnother() {
        watcher();
        beforeCommits.add(() -> await(there.sessions().resume(ticket)));

        assertRefused(Reason.SESSION_MOVED, () -> write(create("/a", Kind.PERSISTENT)));
        assertRefused(Reason.SESSION_MOVED, () -> await(here.sessions().close(mine)));
        assertThat(children("/")).containsExactly("zookeeper");
        assertThat(told).containsExactly("ended");
    }

    @Test
    void makesNoWriteAfterOneWhoseOutcomeIsOpen() {
        List<CompletableFuture<Written>> behind = new ArrayList<>();
        beforeCommits.add(() -> {
            behind.add(here.write(mine, ADMIN, List.of(create("/ready", Kind.PERSISTENT))));
            throw new OutcomeUnknownException("as the test wants");
        });

        assertThatThrownBy(() -> write(create("/data", Kind.PERSISTENT))).isInstanceOf(OutcomeUnknownException.class);
        assertThat(behind.getFirst()).isCompletedExceptionally();
        assertThat(children("/")).containsExactly("zookeeper");
    }

    @Test
    void aNewLeaderReapsWhatAnExpiredSessionHasLeftButNotItsSuccessor() {
        write(create("/locks", Kind.PERSISTENT));
        write(IntStream.range(0, 450).mapToObj(i -> create("/locks/" + i, Kind.EPHEMERAL)).toArray(Change[]::new));
        pass(TIMEOUT.multipliedBy(2));
        beforeCommits.add(() -> writeThere(new Change.Delete("/locks/0", -1), create("/locks/0", Kind.EPHEMERAL)));

        here.reaper().reapEphemerals();

        assertThat(children("/locks")).containsExactly("0");
        assertThat(here.view(ADMIN).stat("/locks").children().count()).isOne();
        assertRefused(Reason.SESSION_EXPIRED, () -> await(there.sessions().resume(ticket)));
        assertRefused(Reason.SESSION_EXPIRED, () -> write(create("/late", Kind.EPHEMERAL)));

        pass(Duration.ofHours(2));
        here.reaper().reapEphemerals();
        assertThat(children("/locks")).isEmpty();
    }

    @Test
    void callsASessionExpiredOnlyWhenItsEphemeralsAreGone() {
        write(create("/instance", Kind.EPHEMERAL));
        beforeCommits.add(() -> pass(TIMEOUT.multipliedBy(2)));

        assertRefused(Reason.SESSION_MOVED, () -> await(here.sessions().resume(ticket)));
        assertRefused(Reason.SESSION_EXPIRED, () -> await(here.sessions().resume(ticket)));

        assertThat(children("/")).containsExactly("zookeeper");
    }

    @Test
    void keepsAWatchThatIsRestoredBeforeItsClientSignsIn() {
        Access stranger = new Access(new Caller("stranger", Role.NONE, Caller.Means.NONE, "127.0.0.1", null), List.of(),
                false);
        long seen = write(create("/a", Kind.PERSISTENT)).zxid();

        watcher().restore(stranger, Mode.DATA, "/a", seen);
        write(new Change.SetData("/a", null, 0));

        assertThat(told).containsExactly("DATA /a");
    }

    @Test
    void reapsContainersThatHadChildrenAndZnodesWhoseTimeIsOver() {
        write(create("/unused", Kind.CONTAINER), create("/used", Kind.CONTAINER), create("/used/a", Kind.PERSISTENT),
                new Change.Delete("/used/a", 0),
                create("/old", Kind.TTL), create("/touched", Kind.TTL), create("/parent", Kind.TTL),
                create("/parent/a", Kind.PERSISTENT));
        pass(Duration.ofSeconds(2));
        write(new Change.SetData("/touched", null, 0));

        there.reaper().reapIdle();

        assertThat(children("/")).containsExactly("zookeeper", "parent", "touched", "unused");
    }

    @Test
    void firesWatchesBeforeAViewShowsTheChangeAndEndsThemWhenEventsAreLost() {
        watcher().watch(ADMIN, Mode.RECURSIVE, "/");
        writeThere(create("/a", Kind.PERSISTENT));
        here.view(ADMIN);
        assertThat(told).containsExactly("CREATED /a");

        writeThere(create("/b", Kind.PERSISTENT));
        writeThere(create("/c", Kind.PERSISTENT));
        await(store.compact(new Compact(store.view().revision())));
        here.view(ADMIN);
        assertThat(told).containsExactly("CREATED /a", "ended");
    }

    @Test
    void firesWatchesBeforeAWriteIsAnswered() {
        watcher().watch(ADMIN, Mode.EXISTS, "/a");

        write(create("/a", Kind.PERSISTENT));

        assertThat(told).containsExactly("CREATED /a");
    }

    @Test
    void listsTheChildrenOfABusyQueueAsEachViewShowsThem() {
        write(create("/q", Kind.PERSISTENT), create("/q/0", Kind.PERSISTENT), create("/q/stays", Kind.PERSISTENT));

        for (int i = 1; i < ChildLists.MIN_DELETED + 20; i++) {
            ZnodeView before = here.view(ADMIN);
            writeThere(create("/q/" + i, Kind.PERSISTENT), new Change.Delete("/q/" + (i - 1), 0));

            assertThat(children("/q")).containsExactly(Integer.toString(i), "stays");
            assertThat(await(before.children("/q")).names()).containsExactly(Integer.toString(i - 1), "stays");
            if (i % 10 == 0) {
                await(store.compact(new Compact(store.view().revision())));
            }
        }
    }

    @Test
    void clientsShareOneListOfChildrenUntilItChanges() {
        write(create("/s", Kind.PERSISTENT));
        IntStream.range(0, ChildLists.MIN_CHILDREN).forEach(i -> write(create("/s/" + i, Kind.PERSISTENT)));
        writeThere(create("/s/ephemeral", Kind.EPHEMERAL));
        List<String> first = children("/s");
        write(create("/other", Kind.PERSISTENT));
        assertThat(children("/s")).isSameAs(first).contains("ephemeral");

        writeThere(new Change.Delete("/s/0", 0), create("/s/new", Kind.PERSISTENT));
        assertThat(children("/s")).contains("new").doesNotContain("0").isSameAs(children("/s"));
        await(there.sessions().close(theirs));
        assertThat(children("/s")).doesNotContain("ephemeral");
    }

    @Test
    void boundsTheWatchesOfAConnection() {
        Watcher watcher = watcher();

        assertRefused(Reason.QUOTA_EXCEEDED,
                () -> IntStream.range(0, 100).forEach(i -> watcher.watch(ADMIN, Mode.EXISTS, "/" + i)));
        watcher.close();
        assertThat(await(here.census(ADMIN.caller())).watches()).isZero();
    }

    @Test
    void grantsNamePaths() {
        Rights rights = Rights.of(Role.NONE, Map.of(SHOP, List.of(Grant.parse("application kv//apps/orders*"))));
        Access team = new Access(
                new Caller("team", rights, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0), List.of(),
                false);
        write(create("/apps", Kind.PERSISTENT));

        await(here.write(mine, team, List.of(create("/apps/orders", Kind.PERSISTENT))));

        assertThat(here.view(team).stat("/apps").children().count()).isOne();
        assertRefused(Reason.NO_AUTH, () -> here.view(team).data("/apps"));
        assertRefused(Reason.NO_AUTH, () -> here.view(team).stat("/apps/billing"));
        assertRefused(Reason.NO_AUTH,
                () -> await(here.write(mine, team, List.of(create("/apps/billing", Kind.PERSISTENT)))));
        assertThat(here.maySee(team, new ZnodeEvent(1, ZnodeEvent.Type.CREATED, "/apps/billing", Acl.OPEN))).isFalse();
        assertThat(Stream.of("/apps", "/apps/orders").filter(path -> here.isVouched(store.view(), path)))
                .containsExactly("/apps");
    }

    @Test
    void znodesAndSessionsCountTowardsTheQuota() {
        new Quotas(store).set(ADMIN.caller(), SHOP, new NamespaceQuota(1, 1, 1, 1, 3, 10));
        write(create("/a", Kind.PERSISTENT));

        assertRefused(Reason.QUOTA_EXCEEDED, () -> write(create("/b", Kind.PERSISTENT)));
        assertRefused(Reason.QUOTA_EXCEEDED, () -> write(new Change.SetData("/a", ByteBuffer.allocate(9), 0)));
        assertRefused(Reason.QUOTA_EXCEEDED, () -> write(new Change.SetAcl("/a", Acl.READ_ONLY, 0)));
        assertThat(write(new Change.Delete("/a", 0), create("/b", Kind.PERSISTENT)).steps()).hasSize(2);
    }

    @Test
    void refusesWhatIsNoPath() {
        for (String path : List.of("", "a", "/a/", "//a", "/.", "/a/../b", "/a\0b")) {
            assertRefused(Reason.BAD_ARGUMENTS, () -> write(create(path, Kind.PERSISTENT)));
            assertRefused(Reason.BAD_ARGUMENTS, () -> here.view(ADMIN).stat(path));
        }
    }

    @Test
    void keepsTheStoredFormsOfVersionOne() {
        Znode node = new Znode(new Znode.Birth(-1, 2, Kind.TTL, 0, 3), new Znode.Content(-2, 4, 5, -1, true),
                new Znode.Children(6, 7, 1), Acl.READ_ONLY, 8);
        KeyValue golden = stored("0101040354544c000603080a01010c0e02010205776f726c6406616e796f6e6510");
        write(create("/a", Kind.CONTAINER), create("/a/b", Kind.EPHEMERAL));

        assertThat(node.encode()).isEqualTo(golden.value());
        assertThat(Znode.decode(golden)).isEqualTo(node.resolved(golden.modified()));
        assertThat(ZnodeEvent.decode(stored("0101030444415441022f6100")))
                .containsExactly(new ZnodeEvent(2049, ZnodeEvent.Type.DATA, "/a", Acl.OPEN));
        assertThat(store.view().find(mine.key()).orElseThrow().value())
                .isEqualTo(stored("0120e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b8551000").value());
        assertThat(List.of("//a/b", "!child/", "!child//a\0b", "!ephemeral/0000000000000007/a/b", "!idle//a",
                "!journal", "!lease/0000000000000007"))
                .allMatch(key -> store.view().find(Key.of("kv/shop/zookeeper" + key)).isPresent());
    }

    private static KeyValue stored(String hex) {
        return new KeyValue(Key.of("any"), Value.of(HexFormat.of().parseHex(hex)), new Revision(1), new Revision(2), 2,
                LeaseId.NONE);
    }

    private Znodes member(Store of) {
        KeyQuota quota = new KeyQuota(of);
        Scans scans = new Scans(Runnable::run);
        return new Znodes(SHOP,
                new Znodes.Parts(of, quota, new KeyLeases(of, quota, scans, random::nextLong), scans, random::nextLong,
                        clock,
                        Runnable::run, new SimpleMeterRegistry()),
                (writer, _) -> writer.equals(ADMIN.caller()), 10_000);
    }

    private Watcher watcher() {
        return here.watcher(mine, new Watcher.Listener() {
            @Override
            public void fired(ZnodeEvent event) {
                told.add(event.type() + " " + event.path());
            }

            @Override
            public void ended() {
                told.add("ended");
            }
        });
    }

    private void pass(Duration time) {
        clock.advance(time);
        await(replicator.tick());
    }

    private static Change create(String path, Kind kind) {
        return new Change.Create(path, null, Acl.OPEN, kind, false, 1000);
    }

    private Written write(Change... changes) {
        return await(here.write(mine, ADMIN, List.of(changes)));
    }

    private void writeThere(Change... changes) {
        await(there.write(theirs, ADMIN, List.of(changes)));
    }

    private List<String> children(String path) {
        return await(here.view(ADMIN).children(path)).names();
    }

    private static void assertRefused(Reason reason, Runnable request) {
        assertThatThrownBy(request::run).isInstanceOfSatisfying(ZnodeException.class,
                refusal -> assertThat(refusal.reason()).isEqualTo(reason));
    }
}
