package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Apollo's name of a document. Several can map to the same item name, so the item's labels disambiguate.
 * Names match in any case, as in Apollo's database.
 *
 * @param namespace Apollo's, with the extension of its format unless that is {@code .properties}
 * @param isPublic whether all applications share it
 */
public record ApolloName(String app, String cluster, String namespace, boolean isPublic) {

    public static final String DEFAULT_CLUSTER = "default";
    public static final String APP_LABEL = "apollo/app";

    public static final String DEFAULT_NAMESPACE = "application";

    private static final String CLUSTER_LABEL = "apollo/cluster";
    private static final String NAMESPACE_LABEL = "apollo/namespace";
    private static final String PUBLIC_LABEL = "apollo/public";

    public ApolloName {
        namespace = plain(namespace);
    }

    /** Returns a namespace without the extension {@code .properties}. */
    public static String plain(String namespace) {
        return DocumentFile.of(namespace).filter(file -> file.format() == DocumentFormat.PROPERTIES)
                .map(DocumentFile::stem).orElse(namespace);
    }

    /** Returns the candidate item names, the more specific first. */
    public Stream<ItemName> items() {
        return Stream.of(item(true), item(false)).distinct().filter(ItemName::isValid).map(ItemName::new);
    }

    /** Matches one of its {@link #items} if no label contradicts it and, without a namespace label, the format fits. */
    public boolean means(ItemDetails details, DocumentFormat format) {
        Map<String, String> labels = details.labels();
        boolean sameNamespace = labels.containsKey(NAMESPACE_LABEL)
                ? namespace.equalsIgnoreCase(plain(labels.get(NAMESPACE_LABEL)))
                : DocumentFile.of(namespace).map(file -> format == file.format() || format == DocumentFormat.TEXT)
                        .orElse(format != DocumentFormat.TEXT && format != DocumentFormat.XML);
        return sameNamespace && isPublic == Boolean.parseBoolean(labels.get(PUBLIC_LABEL))
                && cluster.equalsIgnoreCase(labels.getOrDefault(CLUSTER_LABEL, cluster))
                && (isPublic || app.equalsIgnoreCase(labels.getOrDefault(APP_LABEL, app)));
    }

    String item(boolean keepExtension) {
        String stem = keepExtension ? namespace : DocumentFile.of(namespace).map(DocumentFile::stem).orElse(namespace);
        String own = stem.equalsIgnoreCase(DEFAULT_NAMESPACE) ? app : app + "." + stem;
        return (isPublic ? stem : own) + (cluster.equalsIgnoreCase(DEFAULT_CLUSTER) ? "" : "-" + cluster);
    }

    /** Returns the name that an item's labels give it, if they are complete. */
    public static Optional<ApolloName> of(ItemDetails details) {
        Map<String, String> labels = details.labels();
        String app = labels.get(APP_LABEL);
        String cluster = labels.get(CLUSTER_LABEL);
        String namespace = labels.get(NAMESPACE_LABEL);
        return app == null || cluster == null || namespace == null
                ? Optional.empty()
                : Optional.of(new ApolloName(app, cluster, namespace, Boolean.parseBoolean(labels.get(PUBLIC_LABEL))));
    }

    /** Returns the labels that give an item this name. */
    public ItemDetails details() {
        return new ItemDetails(new TreeMap<>(Map.of(APP_LABEL, app, CLUSTER_LABEL, cluster, NAMESPACE_LABEL, namespace,
                PUBLIC_LABEL, Boolean.toString(isPublic))), null, null, 0);
    }
}
