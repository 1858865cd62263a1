package dev.roster.server.api.kv;

import dev.roster.api.Page;
import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyDirectory;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.api.wire.ResponseBudget;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.kv.KeyBrowser;
import dev.roster.server.kv.KeyBrowser.History;
import dev.roster.server.kv.KeyPage;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.kv.consul.Entry;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.FromQuery;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.QueryFlag;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads the keys of any tree: a single key, a listing, or a key's history. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class KeyReadController {
    private final KeyBrowser browser;
    private final NodeTree nodes;
    private final Entries entries;
    private final ReadFence fence;
    private final ResponseBudget budget;
    private final FairCpuExecutor work;

    /** Which tree is read, and how many bytes of each value. */
    @FromQuery
    record Shown(@Nullable String tree, @Nullable String valueBytes) {}

    @FromQuery
    record GetQuery(@Nullable String key, @Nullable String raw, @Nullable String revision) {}

    KeyReadController(KeyBrowser browser, NodeTree nodes, Entries entries, ReadFence fence, ResponseBudget budget,
            FairCpuExecutor work) {
        this.browser = browser;
        this.nodes = nodes;
        this.entries = entries;
        this.fence = fence;
        this.budget = budget;
        this.work = work;
    }

    /** A raw value is never served as text: a browser must not render stored content as a page. */
    @GetMapping("/keys/{*path}")
    @RequiresRole(Role.READER)
    @RespondsWith(KeyEntry.class)
    ResponseEntity<Object> get(Caller caller, @PathVariable String namespace, @PathVariable String path, GetQuery query,
            Shown shown, ReadOptions options, HttpServletResponse response) {
        Tree tree = KeyParameters.tree(namespace, shown.tree());
        Key key = KeyParameters.key(path, query.key());
        boolean raw = QueryFlag.read("raw", query.raw());
        int valueBytes = raw ? KeyRecords.WHOLE : KeyParameters.valueBytes(shown.valueBytes());
        Revision at = await(options, KeyParameters.revision(query.revision()));
        RevisionHeader.set(response, at.value());
        KeyValue found = browser.find(caller, tree, key, at).orElseThrow(() -> KeyProblems.noKey(tree, key));
        budget.take(caller, Stream.of(found), valueBytes);
        ResponseEntity.BodyBuilder answer = ResponseEntity.ok().eTag(KeyConditions.tag(found));
        return raw
                ? answer.contentType(MediaType.APPLICATION_OCTET_STREAM).body(found.value().toBytes())
                : answer.body(entry(tree, found, at, valueBytes));
    }

    @GetMapping("/keys")
    @RequiresRole(Role.READER)
    KeyListing list(Caller caller, @PathVariable String namespace, ListingQuery query, Shown shown, ReadOptions options,
            HttpServletResponse response) throws Exception {
        Tree tree = KeyParameters.tree(namespace, shown.tree());
        int valueBytes = KeyParameters.valueBytes(shown.valueBytes());
        boolean counted = QueryFlag.read("count", query.count());
        var listing = query.listing();
        Predicate<KeyValue> filter = query.filter();
        await(options, listing.at());
        KeyPage page = query.contains() == null
                ? browser.list(caller, tree, listing, filter)
                : work.call(CallerQuota.holder(caller), () -> browser.list(caller, tree, listing, filter));
        Long count = counted ? browser.count(caller, tree, listing.prefix(), page.revision()) : null;

        List<KeyValue> keys = page.entries().stream().map(KeyPage.Entry::key).filter(Objects::nonNull).toList();
        budget.take(caller, keys.stream(), valueBytes);
        List<KeyDirectory> directories = page.entries().stream().filter(entry -> entry.key() == null)
                .map(entry -> new KeyDirectory(KeyRecords.text(entry.name()), entry.count(), entry.modified().value()))
                .toList();
        RevisionHeader.set(response, page.revision().value());
        return new KeyListing(page.revision().value(),
                keys.stream().map(key -> entry(tree, key, page.revision(), valueBytes)).toList(),
                directories, count, ListingQuery.next(page));
    }

    @GetMapping("/key-history")
    @RequiresRole(Role.READER)
    Page<KeyChange> history(Caller caller, @PathVariable String namespace, @RequestParam String key, Shown shown,
            PageQuery page, ReadOptions options, HttpServletResponse response) {
        Tree tree = KeyParameters.tree(namespace, shown.tree());
        int valueBytes = KeyParameters.valueBytes(shown.valueBytes());
        Cursor cursor = page.cursor();
        long revision = await(options, cursor == null ? null : new Revision(cursor.revision())).value();
        Revision before = new Revision(cursor == null ? revision + 1 : KeyParameters.number("cursor", cursor.after()));
        History history = browser.history(caller, tree, KeyRecords.key("key", key), before, page.limit());

        budget.take(caller, history.changes().stream().map(change -> change.events().getFirst().current())
                .filter(Objects::nonNull), valueBytes);
        List<KeyChange> changes = history.changes().stream().map(change -> KeyRecords.change(tree.namespace(),
                change.revision().value(), change.events().getFirst(), valueBytes)).toList();
        RevisionHeader.set(response, revision);
        return new Page<>(revision, changes,
                history.more() ? new Cursor(revision, Long.toString(changes.getLast().revision())).encode() : null);
    }

    @GetMapping("/key-trees")
    @RequiresRole(Role.READER)
    KeyTrees trees(Caller caller, @PathVariable String namespace, ReadOptions options, HttpServletResponse response) {
        long revision = await(options, null).value();
        RevisionHeader.set(response, revision);
        NamespaceName name = new NamespaceName(namespace);
        List<Tree> writable = List.of(Tree.keys(name), entries.tree());
        return new KeyTrees(revision, browser.trees(caller, name).stream()
                .map(size -> new KeyTreeSummary(size.kind().label(), writable.contains(Tree.of(name, size.kind())),
                        size.keys(),
                        size.leased()))
                .toList());
    }

    /** Returns the revision to read. One ahead of this member may come from another, so it catches up first. */
    private Revision await(ReadOptions options, @Nullable Revision wanted) {
        boolean ahead = wanted != null && wanted.value() > fence.current();
        Revision reached = new Revision(fence.await(options.linearizable() || ahead, options.minRevision()));
        if (wanted != null && wanted.isAfter(reached)) {
            throw ProblemException.invalidArgument("revision", wanted.value(),
                    "at most " + reached.value() + ", the current one");
        }
        return wanted == null ? reached : wanted;
    }

    private KeyEntry entry(Tree tree, KeyValue key, Revision at, int valueBytes) {
        if (tree.equals(entries.tree())) {
            Entry.Attributes attributes = entries.attributesOf(key, at);
            return KeyRecords.entry(key, valueBytes, null).with(
                    attributes.flags() == 0 ? null : Long.toUnsignedString(attributes.flags()),
                    attributes.session().isEmpty() ? null : attributes.session());
        }
        return KeyRecords.entry(key, valueBytes, browser.ttlOf(key).or(() -> nodes.ttlOf(tree, key)).orElse(null));
    }
}
