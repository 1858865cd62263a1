package dev.roster.server.config.effective;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitRevisions;
import dev.roster.server.config.git.GitTree;
import dev.roster.server.store.ReadView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps Spring Cloud Config labels to namespaces. A label never maps to a namespace just by its name: {@code develop}
 * may be another team's.
 *
 * @param home the namespace of clients that name no label
 * @param named namespaces by label, as the operator has set them
 * @param revisions resolves the labels that have no namespace
 */
public record Labels(NamespaceName home, Map<String, NamespaceName> named, GitRevisions revisions) {

    private static final Set<String> USUAL = Set.of("main", "master");

    /** The length of an abbreviated commit id in Git. */
    private static final int SHORTEST_COMMIT = 7;

    public Labels {
        named = Map.copyOf(named);
    }

    /** Labels without tags and commits. */
    public Labels(NamespaceName home, Map<String, NamespaceName> named) {
        this(home, named, GitRevisions.NONE);
    }

    /** Returns the namespace of a label, if it has one. */
    Optional<NamespaceName> find(ReadView view, String label) {
        if (label.isEmpty() || named.containsKey(label)) {
            return Optional.of(named.getOrDefault(label, home));
        }
        GitTree own = GitTree.find(view, home).orElse(null);
        if (own == null ? USUAL.contains(label) : isAt(own, label)) {
            return Optional.of(home);
        }
        return own == null
                ? Optional.empty()
                : GitTree.all(view).stream()
                        .filter(tree -> tree.url().equals(own.url()) && tree.folder().equals(own.folder())
                                && isAt(tree, label))
                        .map(GitTree::namespace).findFirst();
    }

    /** Returns whether a label can only be a tag or commit of the home namespace's repository. */
    boolean mayBeRevision(ReadView view, String label) {
        return find(view, label).isEmpty() && GitTree.find(view, home).isPresent();
    }

    private static boolean isAt(GitTree tree, String label) {
        return tree.branch().equals(label) || (label.length() >= SHORTEST_COMMIT && tree.commit().startsWith(label));
    }
}
