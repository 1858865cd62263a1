package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads what {@link ConfigExports} writes: files and the manifest {@code .roster.yml}. */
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
        Map<Map<String, String>, List<ArchiveEntry>> items = new LinkedHashMap<>();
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
                Map<String, String> item = new LinkedHashMap<>(description);
                // The files of a joined item differ in nothing else.
                item.put("file", JoinedFiles.isSpringFile(entry.name()) ? "" : entry.path());
                items.computeIfAbsent(item, _ -> new ArrayList<>()).add(entry);
            }
        }
        items.forEach((description, files) -> add(files, description, findings));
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

    private static void add(List<ArchiveEntry> files, Map<String, String> description, Findings findings) {
        ArchiveEntry entry = files.getFirst();
        String name = description.getOrDefault("name", "");
        String said = description.getOrDefault("format", "");
        Optional<DocumentFormat> format = Arrays.stream(DocumentFormat.values())
                .filter(one -> one.name().equals(said.toUpperCase(Locale.ROOT))).findFirst();
        if (format.isEmpty()) {
            findings.addFlaw(entry.place(), name,
                    ImportError.of("has the format " + said, "one of yaml, properties, json, toml, xml, text"));
            return;
        }
        Function<String, Found> reading = text -> new Found(format.get(), text, details(description),
                "item " + name + " of Roster", specific(description));
        if (files.size() > 1) {
            findings.addJoined(files, name, reading);
        } else {
            findings.addFile(entry, name, reading);
        }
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
