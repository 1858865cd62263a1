package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyBrowserTest extends KeysFixture {

    private static final KeyQuery.Order BY_KEY = KeyQuery.Order.BY_KEY;

    /** Reads one entry at a time, while a key comes that no later page may show. */
    private List<String> paged(Caller caller, Tree tree, boolean directories, KeyQuery.Order order) {
        KeyPage page = browser.list(caller, tree, new KeyListing(Key.of("/"), directories, order, 1, null, null));
        List<KeyPage.Entry> entries = new ArrayList<>(page.entries());
        put("/b/late", "");
        while (page.more()) {
            page = browser.list(caller, tree,
                    new KeyListing(Key.of("/"), directories, order, 1, entries.getLast().name(), page.revision()));
            entries.addAll(page.entries());
        }
        delete("/b/late");
        return entries.stream().map(entry -> entry.name() + (entry.key() == null ? " (" + entry.count() + ")" : ""))
                .toList();
    }

    private List<String> history(@Nullable Revision before) {
        return text(browser.history(ADMIN, TREE, Key.of("a"), before, 10).changes());
    }

    @Test
    void pagesShowOneRevisionInEveryOrder() {
        List.of("/c", "/b/1", "/a", "/b/2/x", "/d/1", "/b", "other").forEach(key -> put(key, ""));

        assertThat(paged(ADMIN, TREE, false, BY_KEY)).containsExactly("/a", "/b", "/b/1", "/b/2/x", "/c", "/d/1");
        assertThat(paged(ADMIN, TREE, true, BY_KEY)).containsExactly("/a", "/b", "/b/ (2)", "/c", "/d/ (1)");
        assertThat(paged(ADMIN, TREE, true, new KeyQuery.Order(KeyQuery.Field.KEY, true))).containsExactly("/d/ (1)",
                "/c", "/b/ (2)", "/b", "/a");
        assertThat(paged(ADMIN, TREE, true, new KeyQuery.Order(KeyQuery.Field.MODIFIED, true)))
                .containsExactly("/b/ (2)", "/d/ (1)", "/b", "/a", "/c");
    }

    @Test
    void tellsNothingOfKeysThatTheCallerMayNotRead() {
        List.of("/a/mine", "/a/theirs", "/b/theirs").forEach(key -> put(key, "1"));
        Caller team = granted("reader kv//a/m*");
        Key theirs = Key.of("/a/theirs");

        assertThat(paged(team, TREE, true, BY_KEY)).containsExactly("/a/ (1)");
        assertThat(browser.count(team, TREE, null, null)).isOne();
        assertThat(browser.trees(team, SHOP)).contains(new KeyBrowser.TreeSize(Tree.Kind.KEYS, 1, 8, 0));
        assertThatThrownBy(() -> browser.find(team, TREE, theirs, null)).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> browser.history(team, TREE, theirs, null, 1)).isInstanceOf(ForbiddenException.class);
        KeyListing probe = new KeyListing(null, false, new KeyQuery.Order(KeyQuery.Field.VALUE, false), 1, theirs,
                null);
        assertThatThrownBy(() -> browser.list(team, TREE, probe)).isInstanceOf(InvalidArgumentException.class);
    }

    @Test
    void showsEmptyDirectoriesOfEtcdV2() {
        Tree tree = Tree.of(SHOP, Tree.Kind.parse("etcd-v2"));
        List.of("/a/", "/a/file", "/empty/")
                .forEach(key -> await(store.commit(Txn.of(new PutKey(tree.stored(Key.of(key)), Value.EMPTY)))));

        assertThat(paged(ADMIN, tree, true, BY_KEY)).containsExactly("/a/ (1)", "/empty/ (0)");
    }

    @Test
    void largeValuesEndAPageEarly() {
        Value large = Value.of(new byte[KeyLimits.MAX_VALUE_BYTES]);
        List.of("a", "a", "a", "a", "b", "c", "d").forEach(key -> commit(new PutKey(Key.of(key), large)));

        KeyPage page = browser.list(ADMIN, TREE, new KeyListing(null, false, BY_KEY, 10, null, null));
        KeyBrowser.History history = browser.history(ADMIN, TREE, Key.of("a"), null, 10);

        assertThat(page.entries()).hasSize(3);
        assertThat(page.more()).isTrue();
        assertThat(history.changes()).hasSize(3);
        assertThat(history.more()).isTrue();
    }

    @Test
    void historyReachesBackAsFarAsTreeAndStoreKeepIt() {
        put("a", "1");
        Revision second = put("a", "2");
        Revision deleted = delete("a");
        put("a", "3");
        assertThat(history(null)).containsExactly("- > a=3", "a=2 > -", "a=1 > a=2", "- > a=1");
        assertThat(history(deleted)).containsExactly("a=1 > a=2", "- > a=1");

        await(keys.compact(ADMIN, TREE, second));
        assertThat(history(null)).containsExactly("- > a=3", "a=2 > -", "- > a=2");

        await(store.compact(new Compact(deleted)));
        assertThat(history(null)).containsExactly("- > a=3");
    }
}
