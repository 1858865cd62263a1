package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.TreeSet;

/**
 * Encodes the right to read secrets at the end of user and token records. Version 1 has no such
 * right, version 2 one for all namespaces, and version 3 also one for some. Version 4 appends a token's scope.
 */
final class SecretsRecord {
    static final int VERSION = 4;

    private static final int WITHOUT_SECRETS = 1;
    private static final int WITHOUT_NAMESPACES = 2;

    private SecretsRecord() {}

    static void write(SecretsRight right, ValueWriter writer) {
        writer.flag(right.everywhere()).texts(right.namespaces().stream().map(NamespaceName::value).toList());
    }

    static SecretsRight read(ValueReader reader) {
        return switch (reader.version()) {
            case WITHOUT_SECRETS -> SecretsRight.NONE;
            case WITHOUT_NAMESPACES -> reader.flag("secrets") ? SecretsRight.EVERYWHERE : SecretsRight.NONE;
            default -> readRight(reader);
        };
    }

    /** Reads what {@link #write} wrote, in a record of any kind. */
    static SecretsRight readRight(ValueReader reader) {
        boolean everywhere = reader.flag("secrets");
        TreeSet<NamespaceName> namespaces = new TreeSet<>();
        reader.texts("secretNamespaces").forEach(name -> namespaces.add(new NamespaceName(name)));
        return new SecretsRight(everywhere, namespaces);
    }
}
