package dev.roster.server.config.apollo;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.ItemSpellings;
import dev.roster.server.config.Release;
import dev.roster.server.config.changeset.WorkingCopies;
import dev.roster.server.config.changeset.WorkingCopies.Copy;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and edits the unpublished state of Apollo namespaces. Unlike a client's read, a name never falls back to
 * another cluster. Thread-safe; blocks on the store.
 */
public final class ApolloNamespaces {

    private final Store store;
    private final WorkingCopies copies;
    private final NamespaceName home;
    private final ItemSpellings spellings;

    /**
     * A namespace of one application in one cluster.
     *
     * @param exists false if its item is only the name that a first edit would take
     */
    public record Namespace(ApolloName name, ItemKey item, boolean exists, Optional<Release> release,
            Optional<Copy> copy) {

        /** Returns the document with all unpublished edits. */
        public NamespaceText text() {
            Optional<DocumentFile> file = DocumentFile.of(name.namespace());
            DocumentFormat format = copy.map(Copy::format).or(() -> release.map(one -> one.entry().format()))
                    .or(() -> file.map(DocumentFile::format)).orElse(DocumentFormat.PROPERTIES);
            return new NamespaceText(item, file.isPresent(), format,
                    copy.map(Copy::content).or(() -> release.map(Release::content)).orElse(""));
        }
    }

    public ApolloNamespaces(Store store, WorkingCopies copies, NamespaceName home) {
        this.store = store;
        this.copies = copies;
        this.home = home;
        this.spellings = new ItemSpellings(home);
    }

    /** Returns a namespace, which need not exist. */
    public Namespace get(Caller caller, Role needed, ApolloName name) {
        return resolve(admit(caller, needed), caller, needed, name);
    }

    /** Returns {@code application} and the namespaces that labels assign to a cluster, as far as they are readable. */
    public List<Namespace> list(Caller caller, String app, String cluster) {
        ReadView view = admit(caller, Role.READER);
        Stream<ApolloName> labeled = spellings.all(view)
                .flatMap(item -> ApolloName.of(ItemNotes.read(view, item)).stream())
                .filter(name -> name.app().equalsIgnoreCase(app) && name.cluster().equalsIgnoreCase(cluster));
        Map<ItemName, Namespace> found = new TreeMap<>();
        Stream.concat(labeled, Stream.of(new ApolloName(app, cluster, ApolloName.DEFAULT_NAMESPACE, false)))
                .forEach(name -> find(view, name).filter(item -> caller.may(Role.READER, item.place()))
                        .ifPresent(item -> found.putIfAbsent(item.name(), read(view, name, item, true))));
        return List.copyOf(found.values());
    }

    /** Creates an empty namespace by labeling the name of its future item. */
    public void create(Caller caller, ApolloName name, @Nullable String description) {
        ReadView view = admit(caller, Role.EDITOR);
        Namespace namespace = resolve(view, caller, Role.EDITOR, name);
        if (namespace.exists) {
            throw new InvalidArgumentException("name", name.namespace(), "a new namespace; this one already exists");
        }
        ItemDetails before = ItemNotes.read(view, namespace.item);
        new ItemNotes(store).set(caller, namespace.item, before.number(),
                before.with(new ItemDetails(name.details().labels(), null, description, 0)));
    }

    /** Changes a namespace without publishing it, and creates it if necessary. The editor may be called again. */
    public void edit(Caller caller, ApolloName name, Function<NamespaceText, String> editor) {
        caller.requireSomewhere(Role.EDITOR, home, Kind.ITEMS);
        copies.save(caller, view -> {
            Namespace namespace = resolve(view, caller, Role.EDITOR, name);
            NamespaceText text = namespace.text();
            return new WorkingCopies.Edit(namespace.item, text.format(), editor.apply(text),
                    namespace.exists ? ItemDetails.NONE : namespace.name.details());
        });
    }

    private ReadView admit(Caller caller, Role needed) {
        caller.requireSomewhere(needed, home, Kind.ITEMS);
        return Outcome.await(store.linearizableView());
    }

    /** The owner of a public namespace edits that one; any other application edits its own overrides. */
    private Namespace resolve(ReadView view, Caller caller, Role needed, ApolloName asked) {
        boolean ownsPublic = find(view,
                new ApolloName(asked.app(), ApolloName.DEFAULT_CLUSTER, asked.namespace(), true))
                .map(item -> ItemNotes.read(view, item).labels().get(ApolloName.APP_LABEL))
                .filter(asked.app()::equalsIgnoreCase).isPresent();
        ApolloName name = ownsPublic ? new ApolloName(asked.app(), asked.cluster(), asked.namespace(), true) : asked;
        Optional<ItemKey> found = find(view, name);
        ItemKey item = found.orElseGet(() -> vacancy(view, caller, needed, name));
        caller.require(needed, item.place());
        return read(view, name, item, found.isPresent());
    }

    private Namespace read(ReadView view, ApolloName name, ItemKey item, boolean exists) {
        return new Namespace(name, item, exists, new ConfigView(view).findRelease(item), copies.find(view, item));
    }

    /** Returns the item that clients read, else one that only has its labels so far. */
    private Optional<ItemKey> find(ReadView view, ApolloName name) {
        ConfigView config = new ConfigView(view);
        List<ItemKey> items = name.items().flatMap(item -> spellings.of(view, item)).toList();
        return items.stream()
                .filter(item -> config.currentSince(item).isPresent()
                        && name.means(ItemNotes.read(view, item), config.findLast(item).orElseThrow().format()))
                .findFirst().or(() -> items.stream().filter(item -> isLabeled(view, item)
                        && name.means(ItemNotes.read(view, item), DocumentFormat.PROPERTIES)).findFirst());
    }

    private ItemKey vacancy(ReadView view, Caller caller, Role needed, ApolloName name) {
        ItemName wanted = name.items().findFirst()
                .orElseThrow(() -> new InvalidArgumentException("namespace",
                        String.join("+", name.app(), name.cluster(), name.namespace()),
                        "at most 128 letters, digits, dots, hyphens and underscores with appId and cluster"));
        ItemKey item = spellings.of(view, wanted).filter(one -> caller.may(needed, one.place())).findFirst()
                .orElseGet(() -> new ItemKey(home, wanted));
        caller.require(needed, item.place());
        if (new ConfigView(view).currentSince(item).isPresent() || isLabeled(view, item)) {
            throw new InvalidArgumentException("namespace", name.namespace(),
                    "another name: by its labels or its format, the item " + item + " is another namespace");
        }
        return item;
    }

    private static boolean isLabeled(ReadView view, ItemKey item) {
        return ApolloName.of(ItemNotes.read(view, item)).isPresent();
    }
}
