package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.stream.Stream;

/** The store keys of Git-backed namespaces; see the package documentation. */
final class GitKeys {
    static final String PARTS = "config/git/parts/";
    private static final String FILE = "config/git/file/";

    private GitKeys() {}

    static Key applied(NamespaceName namespace) {
        return GitMark.applied(namespace);
    }

    static Key fetch(NamespaceName namespace) {
        return Key.of("config/git/fetch/" + namespace);
    }

    static Key request(NamespaceName namespace) {
        return Key.of("config/git/request/" + namespace);
    }

    static Key file(NamespaceName namespace, String path) {
        return Key.of(FILE + namespace + '/' + path);
    }

    static KeyRange files(NamespaceName namespace) {
        return KeyRange.prefix(file(namespace, ""));
    }

    static Key formerFile(NamespaceName namespace, String item) {
        return Key.of("config/git/former/" + namespace + '/' + item);
    }

    static String path(Key file) {
        String text = file.utf8();
        return text.substring(text.indexOf('/', FILE.length()) + 1);
    }

    /** Returns the compares that hold while the keys are unchanged. */
    static List<Compare> unchanged(ReadView view, Key... keys) {
        return Stream.of(keys).map(key -> Compare.unchanged(view, key)).toList();
    }
}
