package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an export of the Apollo portal: {@code owner/appId/ENV/appId+cluster+namespace} with the format's extension
 * ({@code .properties} by default), next to {@code app.metadata}, {@code <cluster>.cluster.metadata} and
 * {@code <appId>+<namespace>.appnamespace.metadata}. Follows {@code ConfigsExportService} and {@code ConfigFileUtils}
 * of apolloconfig/apollo 2; also accepts files without folders. {@link ApolloItems} parses the file contents.
 */
final class ApolloReader implements SourceReader {
    private static final String METADATA = ".metadata";
    private static final String NAMESPACE_METADATA = ".appnamespace.metadata";
    private static final int PARTS = 3;

    /** Returns whether a path is one of a namespace of Apollo. */
    static boolean isNamespace(ArchiveEntry entry) {
        return entry.name().split("[+]", -1).length == PARTS && !entry.name().endsWith(METADATA);
    }

    @Override
    public void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings) {
        String environment = environment(entries, options);
        Set<String> open = new HashSet<>();
        entries.stream().filter(entry -> entry.path().endsWith(NAMESPACE_METADATA))
                .forEach(entry -> addOpen(entry, open));
        for (ArchiveEntry entry : entries) {
            if (entry.path().endsWith(METADATA)) {
                findings.ignore(entry.place(), "describes others");
            } else if (entry.isHidden()) {
                findings.ignore(entry.place(), "hidden");
            } else if (!isNamespace(entry)) {
                findings.addFlaw(entry.place(), null,
                        ImportError.of("is not an Apollo namespace", "a name of appId+cluster+namespace"));
            } else if (!Objects.equals(environment, environmentOf(entry))) {
                findings.ignore(entry.place(), "of the environment " + environmentOf(entry));
            } else {
                add(entry, open, options, findings);
            }
        }
    }

    private static void add(ArchiveEntry entry, Set<String> open, SourceOptions options, Findings findings) {
        String[] parts = entry.name().split("[+]", -1);
        DocumentFile file = DocumentFile.of(parts[2]).orElse(null);
        if (file == null) {
            findings.addFlaw(entry.place(), null, ImportError.of("has no extension of a document",
                    ".properties, .yml, .yaml, .json, .xml or .txt"));
            return;
        }
        boolean isPublic = Stream.of(parts[2], ApolloName.plain(parts[2]))
                .anyMatch(one -> open.contains(parts[0] + "+" + one));
        ApolloName name = new ApolloName(parts[0], parts[1], parts[2],
                isPublic && !file.stem().equals(ApolloName.DEFAULT_NAMESPACE));
        String environment = environmentOf(entry);
        String takenFor = "namespace " + name.namespace() + " of " + name.app() + ", cluster " + name.cluster()
                + (environment == null ? "" : ", environment " + environment) + (name.isPublic() ? ", public" : "");
        findings.addFile(entry, name.item(options.keepExtensions()),
                text -> document(name, file.format(), text, takenFor));
    }

    private static Found document(ApolloName name, DocumentFormat format, String text, String takenFor) {
        String document = ApolloItems.isList(format, text) ? ApolloItems.document(format, text) : text;
        boolean list = JsonList.isOne(format, document);
        return new Found(list ? DocumentFormat.TEXT : format, document, name.details(),
                list ? takenFor + ", " + JsonList.TAKEN_FOR : takenFor);
    }

    /** Records a public namespace; applications share it, so it keeps its own name. */
    private static void addOpen(ArchiveEntry entry, Set<String> open) {
        String json = entry.description(ImportLimits.MAX_DOCUMENT_BYTES);
        if (DocumentFormat.JSON.check(json).isEmpty()) {
            boolean isPublic = false;
            for (DocumentProperty property : DocumentProperties.read(DocumentFormat.JSON, json).properties()) {
                isPublic |= property.path().equals("isPublic") && property.value().equals("true");
            }
            if (isPublic) {
                open.add(entry.name().substring(0, entry.name().length() - NAMESPACE_METADATA.length()));
            }
        }
    }

    /** Returns the environment to import, null if the archive has none. */
    private static @Nullable String environment(List<ArchiveEntry> entries, SourceOptions options) {
        Set<String> environments = new TreeSet<>();
        entries.stream().filter(ApolloReader::isNamespace).map(ApolloReader::environmentOf).filter(Objects::nonNull)
                .forEach(environments::add);
        String wanted = options.environment();
        if (wanted == null ? environments.size() > 1 : !environments.contains(wanted)) {
            throw new UnusableArchiveException("", wanted == null
                    ? "has the environments " + String.join(", ", environments)
                    : "has no environment " + wanted,
                    environments.isEmpty()
                            ? "no environment to be asked for"
                            : "environment to be one of " + String.join(", ", environments));
        }
        return wanted == null ? environments.stream().findFirst().orElse(null) : wanted;
    }

    private static @Nullable String environmentOf(ArchiveEntry entry) {
        String folder = entry.folder();
        return folder.isEmpty() ? null : folder.substring(folder.lastIndexOf('/') + 1);
    }
}
