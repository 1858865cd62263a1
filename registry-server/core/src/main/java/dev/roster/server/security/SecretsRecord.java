package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.TreeSet;

/**
 * Encodes the right to read secrets at the end of user and token records. A record uses the lowest sufficient version,
 * so that older members can read it: 1 for no right, 2 for all namespaces, 3 for some. Version 4 came with
 * {@link dev.roster.server.store.DataVersion#GRANTS} and appends further fields to version 3.
 */
final class SecretsRecord {
    static final int VERSION = 4;
    private static final int WITHOUT_GRANTS = 3;

    private static final int WITHOUT_SECRETS = 1;
    private static final int WITHOUT_NAMESPACES = 2;

    private SecretsRecord() {}

    /**
     * Returns the record version needed for a right.
     *
     * @param isPlain whether the record needs nothing from version 4
     */
    static int version(SecretsRight right, boolean isPlain) {
        return !isPlain
                ? VERSION
                : right.isNone() ? WITHOUT_SECRETS : right.everywhere() ? WITHOUT_NAMESPACES : WITHOUT_GRANTS;
    }

    static void write(SecretsRight right, int version, ValueWriter writer) {
        if (version > WITHOUT_SECRETS) {
            writer.flag(right.everywhere());
        }
        if (version > WITHOUT_NAMESPACES) {
            writer.texts(right.namespaces().stream().map(NamespaceName::value).toList());
        }
    }

    static SecretsRight read(ValueReader reader) {
        if (reader.version() == WITHOUT_SECRETS) {
            return SecretsRight.NONE;
        }
        boolean everywhere = reader.flag("secrets");
        TreeSet<NamespaceName> namespaces = new TreeSet<>();
        if (reader.version() > WITHOUT_NAMESPACES) {
            reader.texts("secretNamespaces").forEach(name -> namespaces.add(new NamespaceName(name)));
        }
        return new SecretsRight(everywhere, namespaces);
    }
}
