package dev.roster.server.kv.etcd2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.etcd2.NodeChange.Content;
import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What Roster adds to etcd's rules, which the system tests compare with etcd itself. */
class NodeTreeTest extends NodesFixture {

    @Test
    void showsFilesAndDirectoriesAsPlainKeys() {
        make(set("/a/b", "1"));
        make(set("/a/c", "2"));
        make(new NodeChange.SetNode(new NodePath("/a/c"), new Content("", true, null, false)));

        assertThat(shown()).containsExactly("/a/=", "/a/b=1", "/a/c/=");
    }

    @Test
    void tellsTheTimeToLiveOfThePresentVersionOfAKey() {
        List.of(set("/a/b", "1"), refresh("/a", 9), refresh("/a/b", 5)).forEach(this::make);
        List<KeyValue> read = store.view().read(TREE.range(), 2).keys().stream().map(TREE::relative).toList();
        assertThat(read).map(key -> tree.ttlOf(TREE, key).orElseThrow().toSeconds()).containsExactly(9L, 5L);

        List.of(set("/a/b", "2"), refresh("/a/b", 5)).forEach(this::make);

        assertThat(tree.ttlOf(TREE, read.getLast())).isEmpty();
        assertThat(tree.ttlOf(Tree.keys(NAMESPACE), read.getFirst())).isEmpty();
    }

    @Test
    void deletesADirectoryButNotItsNeighboursInKeyOrder() {
        List.of("/a/b/c", "/a/_d", "/a.", "/a0/e").forEach(path -> make(set(path, "")));

        make(delete("/a"));

        assertThat(shown()).containsExactly("/a.=", "/a0/=", "/a0/e=");
        assertThat(head().nodes()).isEqualTo(3).isEqualTo(store.view().count(KEYS.descendants(NodePath.ROOT)));
        assertRefused(() -> get(ADMIN, "/a/b/c"), Reason.NOT_FOUND, "/a");
    }

    @Test
    void listsByNameWithoutHiddenNodes() {
        List.of("/d/a-b", "/d/a/x", "/d/_h/y", "/d/B").forEach(path -> make(set(path, "")));

        assertThat(get(ADMIN, "/d").children()).extracting(child -> child.node().path().text()).containsExactly("/d/B",
                "/d/a", "/d/a-b");
        assertThat(get(ADMIN, "/d/_h").children()).hasSize(1);
    }

    @Test
    void aGrantOnOneKeyDoesNotReachIntoADirectoryOfThatName() {
        make(set("/app/password", "secret"));
        Caller caller = granted(Role.EDITOR, "/app");

        assertForbidden(() -> get(caller, "/app"));
        assertForbidden(() -> get(caller, "/missing"));
        assertForbidden(() -> tree.watch(caller, new NodeWatch.Scope(new NodePath("/app"), true, 1), () -> {}));
        for (NodeChange change : List.of(delete("/app"), refresh("/app", 0),
                new NodeChange.AppendNode(new NodePath("/app"), file("")))) {
            assertForbidden(() -> Outcome.await(tree.change(caller, change)));
        }
    }

    @Test
    void aGrantOnADirectoryDoesNotReachAFileOfThatName() {
        make(set("/app", "secret"));
        Caller caller = granted(Role.EDITOR, "/app/*");

        assertForbidden(() -> get(caller, "/app"));
        assertForbidden(() -> Outcome.await(tree.change(caller, swap("/app", "guess", ""))));

        make(new NodeChange.SetNode(new NodePath("/app"), new Content("", true, null, false)));
        Outcome.await(tree.change(caller, set("/app/a", "1")));

        assertThat(get(caller, "/app").children()).hasSize(1);
        assertThat(told(tree.watch(caller, new NodeWatch.Scope(new NodePath("/app"), true, 1), () -> {})))
                .containsExactly("3 SET /app/a");
    }

    @Test
    void readersDoNotWrite() {
        assertForbidden(() -> Outcome.await(tree.change(granted(Role.READER, "/*"), set("/a", "1"))));
    }

    @Test
    void countsDirectoriesAndTheWholeBatchTowardsTheQuota() {
        new Quotas(store).set(ADMIN, NAMESPACE, new NamespaceQuota(1, 1, 1, 1, 3, 100));
        NodeTree batching = member(store, this::later);

        var results = Stream
                .of(set("/a/b", "1"), set("/c/d", "1"), set("/e", "1"), set("/e", "2"), set("/e", "x".repeat(100)))
                .map(change -> batching.change(ADMIN, change)).toList();
        settle();

        assertThat(results.get(1).exceptionNow()).hasMessageContaining("quota keys of 3");
        assertThat(results.get(4).exceptionNow()).hasMessageContaining("quota keyBytes of 100");
        assertThat(shown()).containsExactly("/a/=", "/a/b=1", "/e=2");
    }

    @Test
    void aFullTreeTakesNoNewNodesUntilSomeAreDeleted() {
        Outcome.await(store.commit(
                Txn.of(new PutKey(KEYS.head(), NodeRecords.ofHead(new TreeHead(0, 1, 0, ChangeRun.MAX_NODES - 1))))));
        make(set("/a", "1"));
        make(set("/a", "2"));

        assertRefused(() -> make(set("/b", "")), Reason.TREE_FULL,
                "the tree may have 200000 keys and directories; delete some");

        make(delete("/a"));
        assertThat(make(set("/b", "")).index()).isEqualTo(4);
    }

    @Test
    void refusesAListingThatIsTooLarge() {
        String large = "x".repeat(Content.MAX_VALUE_BYTES);
        IntStream.range(0, DirectoryReader.MAX_BYTES / large.length())
                .forEach(i -> make(set("/" + i % 2 + "/" + i, large)));

        assertThatThrownBy(() -> get(ADMIN, "")).isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("16 MiB");
        assertThat(get(ADMIN, "/0").children()).hasSize(16);
    }

    @Test
    void keepsItsStoredForms() {
        make(new NodeChange.SetNode(new NodePath("/d/a"), new Content("1", false, Duration.ofSeconds(5), false)));
        NodeEvent swapped = make(swap("/d/a", "1", "2"));

        assertThat(store.view().read(KeyRange.ALL, 100).keys().stream()
                .map(key -> key.key().utf8() + "=" + HexFormat.of().formatHex(key.value().toBytes()) + "\n")
                .collect(Collectors.joining()))
                .isEqualTo("""
                        kv/shop/etcd-v2!nodes/entry//d=0101020200
                        kv/shop/etcd-v2!nodes/entry/d//a=0100020400
                        kv/shop/etcd-v2!nodes/event/1=0103534554042f642f61000202018abbef970d000a00010131000080bbef970d00
                        kv/shop/etcd-v2!nodes/event/2=0110434f4d504152455f414e445f53574150042f642f610002040001013201000202018abbef970d000a000101310080bbef970d00
                        kv/shop/etcd-v2!nodes/head=010402ac0104
                        kv/shop/etcd-v2//d/=
                        kv/shop/etcd-v2//d/a=32
                        """);
        assertThat(watch("/d/a", false, 2).poll()).contains(swapped);
    }

    private static Caller granted(Role role, String name) {
        return new Caller("app",
                Rights.of(Role.NONE, Map.of(NAMESPACE, List.of(new Grant(role, AccessScope.Kind.KV, name)))),
                Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0, null);
    }

    private static void assertForbidden(Runnable request) {
        assertThatThrownBy(request::run).isInstanceOf(ForbiddenException.class);
    }
}
