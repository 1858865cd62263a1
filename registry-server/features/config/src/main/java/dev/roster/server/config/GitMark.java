package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.Environment;
import dev.roster.server.migration.Migrations;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.ValueReader;
import java.util.List;
import java.util.Optional;

/** The key that marks a namespace as Git-backed. While it exists, items change only together with the repository. */
public final class GitMark {
    /** The format of an applied commit. It begins with the revision at which it was applied, or 0 for that of its key. */
    public static final int APPLIED_FORMAT = 2;

    private static final String SOURCE = "config/git/source/";

    private GitMark() {}

    /** Returns the key of a namespace. */
    public static Key of(NamespaceName namespace) {
        return Key.of(SOURCE + namespace);
    }

    /** Returns the key of the commit that a namespace has applied. */
    public static Key applied(NamespaceName namespace) {
        return Key.of("config/git/applied/" + namespace);
    }

    /** Returns whether the applied commit comes from a backup, and no fetch since has found the branch in agreement with it. */
    public static boolean isUnconfirmed(ReadView view, NamespaceName namespace) {
        return appliedAt(view, namespace).filter(revision -> revision < RestoreMark.read(view).revision()).isPresent();
    }

    /** Returns the store revision at which a namespace last applied a commit, or a part of one. */
    public static Optional<Long> appliedAt(ReadView view, NamespaceName namespace) {
        return view.find(applied(namespace)).map(stored -> {
            long revision = new ValueReader(Migrations.current(view, stored), APPLIED_FORMAT).number("revision");
            return revision == 0 ? stored.modified().value() : revision;
        });
    }

    /** Returns the range of the keys of all namespaces. */
    public static KeyRange all() {
        return KeyRange.prefix(SOURCE);
    }

    /** Returns the Git-backed namespaces, ordered by name. */
    public static List<NamespaceName> following(ReadView view) {
        return view.read(all(), Integer.MAX_VALUE).keys().stream()
                .map(source -> namespace(source.key())).filter(name -> !Environment.isDeleted(view, name)).toList();
    }

    /** Returns the namespace that a key of {@link #all()} is of. */
    public static NamespaceName namespace(Key key) {
        return new NamespaceName(key.utf8().substring(SOURCE.length()));
    }
}
