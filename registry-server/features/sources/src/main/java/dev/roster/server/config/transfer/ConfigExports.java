package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.Release;
import dev.roster.server.config.check.ItemSchemas;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Exports a namespace as a zip: the files of the items, the schemas, and the manifest {@code .roster.yml}. Equal items give
 * identical bytes. Thread-safe.
 */
public final class ConfigExports {
    /** The fixed timestamp of every entry, the earliest that zip supports. Exports contain no change times. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private static final char FIRST_CONTROL = 0x7F;
    private static final char LAST_CONTROL = 0x9F;
    private static final char LINE_SEPARATOR = 0x2028;
    private static final char PARAGRAPH_SEPARATOR = 0x2029;

    /** From here on: the byte order mark and noncharacters. */
    private static final char FIRST_SPECIAL = 0xFE00;

    private final Store store;
    private final RepositoryFiles repositories;

    public ConfigExports(Store store, RepositoryFiles repositories) {
        this.store = store;
        this.repositories = repositories;
    }

    /** Starts an export of a namespace at the local replica's current revision. */
    public Export begin(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView view = store.view();
        return new Export(view, namespace, item -> caller.may(Role.READER, item.place()),
                repositories.paths(view, namespace));
    }

    /** Returns a text in double quotes, as YAML 1.1 escapes it. */
    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c < ' ' || (c >= FIRST_CONTROL && c <= LAST_CONTROL) || c == LINE_SEPARATOR
                    || c == PARAGRAPH_SEPARATOR || c >= FIRST_SPECIAL) {
                quoted.append("\\u%04x".formatted((int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    /** An export of one namespace at one revision. Not thread-safe. */
    public static final class Export {
        private final ReadView store;
        private final ConfigView view;
        private final NamespaceName namespace;
        private final Predicate<ItemKey> wanted;
        private final Map<ItemName, String> followed;

        private Export(ReadView store, NamespaceName namespace, Predicate<ItemKey> wanted,
                Map<ItemName, String> followed) {
            this.followed = followed;
            this.wanted = wanted;
            this.store = store;
            this.view = new ConfigView(store);
            this.namespace = namespace;
        }

        /** Returns the store revision that is exported. */
        public long revision() {
            return store.revision().value();
        }

        /**
         * Writes the zip.
         *
         * @throws IOException if writing to the stream fails
         * @throws dev.roster.server.store.StoreException.RevisionCompactedException if it takes so long that the
         *     revision is no longer kept
         */
        public void writeTo(OutputStream stream) throws IOException {
            List<ItemKey> keys = view.itemKeys(namespace, null, wanted, Integer.MAX_VALUE);
            ZipOutputStream zip = new ZipOutputStream(stream, StandardCharsets.UTF_8);
            StringBuilder description = new StringBuilder("version: ").append(RosterReader.VERSION)
                    .append("\nnamespace: \"")
                    .append(namespace).append("\"\nitems:").append(keys.isEmpty() ? " []\n" : "\n");
            ExportedFiles files = new ExportedFiles(followed);
            for (ItemKey key : keys) {
                Release release = JoinedFiles.ownFile(followed.getOrDefault(key.name(), ""), view.getRelease(key));
                ItemDetails details = ItemNotes.read(store, key);
                for (Map.Entry<String, String> file : files.of(release, details).entrySet()) {
                    describe(description, file.getKey(), release, details);
                    describeSpecific(description, SpecificProperties.read(store, key));
                    put(zip, file.getKey(), file.getValue());
                }
                String schema = ItemSchemas.read(store, namespace, key.name().value()).text();
                if (!schema.isEmpty()) {
                    put(zip, RosterReader.SCHEMAS + key.name() + ".json", schema);
                }
            }
            put(zip, RosterReader.DESCRIPTION, description.toString());
            zip.finish();
        }

        /** Quotes keep names from being parsed as numbers or booleans. */
        private static void describe(StringBuilder text, String file, Release release, ItemDetails details) {
            text.append("  - file: ").append(quoted(file)).append("\n    name: ")
                    .append(quoted(release.item().name().value())).append("\n    format: ")
                    .append(release.entry().format().name().toLowerCase(Locale.ROOT)).append('\n');
            String owner = details.owner();
            if (owner != null) {
                text.append("    owner: ").append(quoted(owner)).append('\n');
            }
            String about = details.description();
            if (about != null) {
                text.append("    description: ").append(quoted(about)).append('\n');
            }
            if (!details.labels().isEmpty()) {
                text.append("    labels:\n");
                details.labels().forEach((key, value) -> text.append("      ").append(quoted(key)).append(": ")
                        .append(quoted(value)).append('\n'));
            }
        }

        private static void describeSpecific(StringBuilder text, List<String> names) {
            if (!names.isEmpty()) {
                text.append("    ").append(RosterReader.SPECIFIC).append(":\n");
                names.forEach(name -> text.append("      - ").append(quoted(name)).append('\n'));
            }
        }

        private static void put(ZipOutputStream zip, String path, String content) throws IOException {
            ZipEntry entry = new ZipEntry(path);
            entry.setTimeLocal(TIME);
            zip.putNextEntry(entry);
            zip.write(content.getBytes(StandardCharsets.UTF_8));
            zip.closeEntry();
        }
    }
}
