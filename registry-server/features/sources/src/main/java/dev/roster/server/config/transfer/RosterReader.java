package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what {@link ConfigExports} writes: top-level files and the manifest {@code .roster.yml}. */
final class RosterReader implements SourceReader {
    static final String DESCRIPTION = ".roster.yml";

    /** The version of the layout that this program writes, and the newest that it reads. */
    static final String VERSION = "1";

    /** The key of an item's environment-specific properties. */
    static final String SPECIFIC = "environmentSpecific";
    /** The folder of the items' schemas. */
    static final String SCHEMAS = ".schemas/";

    private static final String LABELS = "labels.";

    @Override
    public void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings) {
        Map<String, Map<String, String>> described = new HashMap<>();
        for (ArchiveEntry entry : entries) {
            if (entry.path().equals(DESCRIPTION)) {
                List<DocumentProperty> properties = DescriptionList.properties(entry);
                checkVersion(entry, properties);
                properties.stream().filter(one -> one.path().equals("namespace"))
                        .forEach(one -> findings.setOrigin(one.value()));
                DescriptionList.read(entry, "items")
                        .forEach(item -> described.put(item.getOrDefault("file", ""), item));
            }
        }
        for (ArchiveEntry entry : entries) {
            Map<String, String> description = described.remove(entry.path());
            if (entry.path().startsWith(SCHEMAS) && entry.path().endsWith(".json")) {
                findings.addSchema(entry.place(),
                        entry.path().substring(SCHEMAS.length(), entry.path().lastIndexOf('.')),
                        entry.description(ImportLimits.MAX_DOCUMENT_BYTES));
            } else if (entry.isHidden()) {
                findings.ignore(entry.place(), entry.path().equals(DESCRIPTION) ? "describes others" : "hidden");
            } else if (description == null) {
                findings.addFlaw(entry.place(), null,
                        ImportError.of("is not described", "an entry for it in " + DESCRIPTION));
            } else {
                add(entry, description, findings);
            }
        }
        described.keySet().stream().sorted().forEach(
                path -> findings.addFlaw(path, null,
                        ImportError.of("is described, but missing", "a file of that path")));
    }

    private static void checkVersion(ArchiveEntry entry, List<DocumentProperty> properties) {
        boolean known = properties.stream()
                .anyMatch(property -> property.path().equals("version") && property.value().equals(VERSION));
        if (!known) {
            throw new UnusableArchiveException(entry.path(), "is of another version", "version: " + VERSION);
        }
    }

    private static void add(ArchiveEntry entry, Map<String, String> description, Findings findings) {
        String name = description.getOrDefault("name", "");
        String said = description.getOrDefault("format", "");
        Optional<DocumentFormat> format = Arrays.stream(DocumentFormat.values())
                .filter(one -> one.name().equals(said.toUpperCase(Locale.ROOT))).findFirst();
        if (format.isEmpty()) {
            findings.addFlaw(entry.place(), name,
                    ImportError.of("has the format " + said, "one of yaml, properties, json, toml, xml, text"));
            return;
        }
        findings.addFile(entry, name,
                text -> new Found(format.get(), text, details(description), "item " + name + " of Roster",
                        specific(description)));
    }

    private static List<String> specific(Map<String, String> description) {
        List<String> names = description.entrySet().stream().filter(one -> one.getKey().startsWith(SPECIFIC + "["))
                .map(Map.Entry::getValue).toList();
        SpecificProperties.check(SPECIFIC, names);
        return names;
    }

    private static ItemDetails details(Map<String, String> description) {
        SortedMap<String, String> labels = new TreeMap<>();
        description.forEach((key, value) -> {
            if (key.startsWith(LABELS)) {
                labels.put(key.substring(LABELS.length()), value);
            }
        });
        return new ItemDetails(labels, description.get("owner"), description.get("description"), 0);
    }
}
