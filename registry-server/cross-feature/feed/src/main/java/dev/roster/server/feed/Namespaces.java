package dev.roster.server.feed;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.environment.Environment;
import dev.roster.server.kv.Tree;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the namespaces: the environments, the default one, and during an upgrade those with content and no record yet. */
public final class Namespaces {
    private static final String LABELS = "namespace-labels/";
    private static final int VERSION = 1;
    public static final int MAX_LABELS = 1024;

    private final Store store;

    /** The id, name and description with which a foreign client has created a namespace. */
    public record Label(String id, String name, String description) {}

    public Namespaces(Store store) {
        this.store = store;
    }

    /** Returns the namespaces that this member's replica shows. */
    public Listing list(Caller caller) {
        ReadView view = store.view();
        return list(caller, view, Stream.concat(Environment.all(view).stream().map(Environment::name),
                view.read(KeyRange.prefix(LABELS), Integer.MAX_VALUE).keys().stream()
                        .map(stored -> new NamespaceName(stored.key().utf8().substring(LABELS.length()))))
                .toList());
    }

    /** Returns a namespace's label. Checks no access. */
    public Optional<Label> label(NamespaceName namespace) {
        return label(store.view(), namespace);
    }

    private static Optional<Label> label(ReadView view, NamespaceName namespace) {
        return view.find(Key.of(LABELS + namespace)).map(stored -> new ValueReader(stored.value(), VERSION))
                .map(reader -> new Label(reader.text("id"), reader.text("name"), reader.text("description")));
    }

    /** Sets the label, with which a namespace is listed even while it is empty. Blocks on the store. */
    public void setLabel(Caller caller, NamespaceName namespace, Label label) {
        caller.requireSomewhere(Role.EDITOR, namespace, null);
        Optional<Label> before = label(Outcome.await(store.linearizableView()), namespace);
        if (before.isPresent() && !before.get().equals(label)) {
            caller.require(Role.EDITOR, AccessScope.of(namespace));
        }
        if (before.isEmpty() && store.view().count(KeyRange.prefix(LABELS)) >= MAX_LABELS) {
            throw new InvalidArgumentException("namespace", namespace,
                    "at most " + MAX_LABELS + " created namespaces; delete one first");
        }
        Outcome.await(store.commit(Txn.of(new PutKey(Key.of(LABELS + namespace),
                new ValueWriter(VERSION).text(label.id).text(label.name).text(label.description).toValue()))));
    }

    /** Removes an empty namespace. Returns false if it is production, has content, or access that a later namespace of this name would inherit. Blocks on the store. */
    public boolean remove(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.EDITOR, namespace, null);
        ReadView view = Outcome.await(store.linearizableView());
        if (list(caller, view, List.of()).names.contains(namespace) || Grants.givesAccess(view, namespace)
                || Environment.isProduction(view, namespace)) {
            return false;
        }
        if (label(namespace).isPresent() || Environment.find(view, namespace).isPresent()) {
            caller.require(Role.EDITOR, AccessScope.of(namespace));
            Outcome.await(store.commit(
                    Txn.of(new DeleteKeys(Key.of(LABELS + namespace)), new DeleteKeys(Environment.key(namespace)))));
        }
        return true;
    }

    private static Listing list(Caller caller, ReadView view, List<NamespaceName> more) {
        SortedSet<NamespaceName> all = new TreeSet<>(RegistryView.withUnhealthy(view).namespaces());
        all.addAll(new ConfigView(view).namespaces());
        all.addAll(Tree.namespaces(view));
        all.addAll(GitMark.following(view));
        all.add(NamespaceName.DEFAULT);
        all.addAll(more);
        return new Listing(view.revision().value(),
                all.stream().filter(one -> caller.maySomewhere(Role.READER, one, null)).toList());
    }

    /**
     * The namespaces at one revision.
     *
     * @param revision the store revision of this view
     * @param names ordered by name
     */
    public record Listing(long revision, List<NamespaceName> names) {
        public Listing {
            names = List.copyOf(names);
        }
    }
}
