package dev.roster.server.kv.znodes;

import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the tree, restricted to what a requester may see. Fails with {@link ZnodeException}. Long lists are
 * built on other threads.
 */
public final class ZnodeView {

    private final Layout layout;
    private final ReadView view;
    private final Access access;
    private final Scans scans;
    private final ChildLists lists;

    /** A znode with its data. */
    public record Data(Znode node, @Nullable ByteBuffer bytes) {}

    /** A znode with the names of its children. */
    public record Listing(Znode node, List<String> names) {}

    ZnodeView(Layout layout, ReadView view, Access access, Scans scans, ChildLists lists) {
        this.layout = layout;
        this.view = view;
        this.access = access;
        this.scans = scans;
        this.lists = lists;
    }

    /** Returns a zxid up to which it shows all changes, and no later one. */
    public long zxid() {
        return Zxid.endOf(view.revision());
    }

    /** Returns a znode. A grant on anything below it is enough, since clients look for each ancestor of what they create. */
    public Znode stat(String path) {
        boolean leadsToGrant = !isGranted(path) && !grantedBelow(path).isEmpty();
        return access.permitted(leadsToGrant ? layout.find(view, path) : find(path), Acl.READ);
    }

    /** Returns a znode if the requester may see its ACL. */
    public Znode withAcl(String path) {
        return access.permitted(find(path), Acl.READ | Acl.ADMIN);
    }

    /** Reads the data of a znode. */
    public Data data(String path) {
        Znode node = readable(path);
        return new Data(node,
                node.content().length() < 0
                        ? null
                        : view.find(layout.data(path)).map(KeyValue::value).orElse(Value.EMPTY).asBuffer());
    }

    /** Lists the children of a znode on which the caller has a grant. */
    public CompletableFuture<Listing> children(String path) {
        Znode node = readable(path);
        String below = Paths.below(path);
        boolean seesAll = layout.tree.allows(access.caller(), Tree.READ, KeyRange.prefix(below));
        List<String> reserved = reservedBelow(path).filter(one -> Paths.parent(one).equals(path))
                .map(one -> one.substring(below.length())).toList();
        return storedChildren(path, node).thenApply(
                names -> new Listing(
                        node, seesAll
                                && reserved.isEmpty()
                                        ? names
                                        : Stream.concat(reserved.stream(),
                                                names.stream().filter(name -> seesAll || isGranted(below + name)))
                                                .toList()));
    }

    private CompletableFuture<List<String>> storedChildren(String path, Znode node) {
        Optional<List<String>> known = node.children().count() == 0
                ? Optional.of(List.of())
                : lists.find(view, path, node);
        KeyRange range = layout.children(path);
        return known.map(CompletableFuture::completedFuture).orElseGet(() -> scans.run(view, List.of(range), () -> {
            // A scan that was queued earlier may have listed them meanwhile.
            List<String> names = lists.find(view, path, node).orElseGet(() -> list(range, _ -> true));
            lists.remember(view, path, node, names);
            return names;
        }));
    }

    /** Counts the descendants of a znode on which the caller has a grant. */
    public CompletableFuture<Long> descendants(String path) {
        readable(path);
        List<KeyRange> ranges = grantedBelow(path).stream().map(layout.tree::stored).toList();
        return scans.run(view, ranges,
                () -> reservedBelow(path).count() + ranges.stream().mapToLong(view::count).sum());
    }

    /** Lists the ephemeral znodes of a session whose paths begin with a prefix. */
    public CompletableFuture<List<String>> ephemerals(Session session, String prefix) {
        KeyRange range = layout.ephemeralsOf(session.id());
        return scans.run(view, List.of(range), () -> list(range, path -> path.startsWith(prefix) && isGranted(path)));
    }

    Znode readable(String path) {
        return access.permitted(find(path), Acl.READ);
    }

    Optional<Znode> find(String path) {
        ZnodeException.require(isGranted(path), Reason.NO_AUTH);
        return layout.find(view, path);
    }

    boolean isGranted(String path) {
        return access.isGranted(layout.tree, Tree.READ, Paths.checked(path)) || Layout.isReserved(path);
    }

    List<KeyRange> grantedBelow(String path) {
        Key below = Key.of(Paths.below(path));
        return access.caller().allowedKeys(Tree.READ, layout.tree.namespace(), KeyRange.prefix(below).after(below));
    }

    private static Stream<String> reservedBelow(String path) {
        return Layout.BUILT_IN.keySet().stream()
                .filter(one -> Layout.isReserved(one) && one.startsWith(Paths.below(path))).sorted();
    }

    private List<String> list(KeyRange prefix, Predicate<String> wanted) {
        List<KeyValue> found = view.read(prefix, KeyLimits.MAX_ANSWER_KEYS + 1).keys();
        ZnodeException.require(found.size() <= KeyLimits.MAX_ANSWER_KEYS
                && found.stream().mapToLong(one -> one.key().size() - prefix.from().size())
                        .sum() <= KeyLimits.MAX_ANSWER_BYTES,
                Reason.QUOTA_EXCEEDED);
        return found.stream().map(one -> Layout.rest(prefix, one.key())).filter(wanted).toList();
    }
}
