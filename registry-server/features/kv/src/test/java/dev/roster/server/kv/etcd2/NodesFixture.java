package dev.roster.server.kv.etcd2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.etcd2.NodeChange.Condition;
import dev.roster.server.kv.etcd2.NodeChange.Content;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A tree on a store in memory. Changes are made on the test's thread; the store's watches run when the test {@link #settle}s. */
@Timeout(60)
abstract class NodesFixture {

    static final NamespaceName NAMESPACE = new NamespaceName("shop");
    static final Tree TREE = Tree.of(NAMESPACE, Tree.Kind.ETCD_V2);
    static final NodeKeys KEYS = new NodeKeys(TREE);
    static final Caller ADMIN = new Caller("admin", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long members;
    final MovableClock clock = new MovableClock();
    final Store store = new ReplicatedStore(new LocalReplicator(Runnable::run, clock), this::later);
    final NodeTree tree = member(store, Runnable::run);

    @BeforeEach
    void needNoAuditEntries() {
        AuditContext.beginWithoutEntry();
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    final NodeTree member(Store of, Executor executor) {
        return new NodeTree(of, NAMESPACE, new KeyQuota(of), new Scans(Runnable::run),
                ++members, clock, executor, new SimpleMeterRegistry());
    }

    final void later(Runnable task) {
        tasks.add(task);
    }

    final void settle() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    static Content file(String value) {
        return new Content(value, false, null, false);
    }

    static NodeChange set(String path, String value) {
        return new NodeChange.SetNode(new NodePath(path), file(value));
    }

    static NodeChange swap(String path, String from, String to) {
        return new NodeChange.UpdateNode(new NodePath(path), file(to), new Condition(from, 0));
    }

    static NodeChange refresh(String path, int seconds) {
        return new NodeChange.UpdateNode(new NodePath(path), new Content("", false, Duration.ofSeconds(seconds), true),
                Condition.NONE);
    }

    static NodeChange delete(String path) {
        return new NodeChange.DeleteNode(new NodePath(path), false, true, Condition.NONE);
    }

    final NodeEvent make(NodeChange change) {
        return Outcome.await(tree.change(ADMIN, change));
    }

    final Listing get(Caller caller, String path) {
        return Outcome.await(tree.get(caller, new NodePath(path), true, true)).listing();
    }

    final NodeWatch watch(String path, boolean recursive, long since) {
        return tree.watch(ADMIN, new NodeWatch.Scope(new NodePath(path), recursive, since), () -> {});
    }

    /** Returns index, action and path of all events that a watch has by now. */
    final List<String> told(NodeWatch watch) {
        settle();
        return Stream.generate(watch::poll).takeWhile(Optional::isPresent).map(Optional::orElseThrow)
                .map(event -> event.index() + " " + event.action() + " " + event.node().path().text()).toList();
    }

    /** Returns the keys that API and console show. */
    final List<String> shown() {
        return store.view().read(TREE.range(), Integer.MAX_VALUE).keys().stream()
                .map(key -> TREE.relative(key.key()).utf8() + "=" + key.value().utf8()).toList();
    }

    final TreeHead head() {
        return TreeView.of(KEYS, store.view()).head();
    }

    static void assertRefused(Runnable request, NodeException.Reason reason, String subject) {
        assertThatThrownBy(request::run).isInstanceOfSatisfying(NodeException.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(reason);
            assertThat(refusal.subject()).isEqualTo(subject);
        });
    }
}
