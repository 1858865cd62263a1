package dev.roster.server.feed;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.kv.Tree;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists the namespaces: those with a service, an item or a key, those that follow Git, and the default one. */
public final class Namespaces {
    private final Store store;

    public Namespaces(Store store) {
        this.store = store;
    }

    /** Returns the namespaces that this member's replica shows. */
    public Listing list(Caller caller) {
        ReadView view = store.view();
        SortedSet<NamespaceName> all = new TreeSet<>(RegistryView.withUnhealthy(view).namespaces());
        all.addAll(new ConfigView(view).namespaces());
        all.addAll(Tree.namespaces(view));
        all.addAll(GitMark.following(view));
        all.add(NamespaceName.DEFAULT);
        return new Listing(view.revision().value(),
                all.stream().filter(one -> caller.rights().allowSomewhere(Role.READER, one, null)).toList());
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
