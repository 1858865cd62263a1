package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.LineIndex;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Maven or Gradle projects among some files. The {@code application} files in a module's resources belong to the
 * application that they name, and the other files of a project are not configuration.
 */
final class SpringProject {
    private static final Pattern FILE = Pattern.compile(
            "(?<module>(?:.*/)?)src/main/resources/(?<config>config/)?(?<stem>application|bootstrap)(?<profile>-[^/]+)?\\.(?:ya?ml|properties)");
    /** Highest precedence first. */
    private static final List<String> NAMES = List.of("roster.config.name", "spring.application.name");
    private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{[^:{}]+:([^{}]+)}");

    private static final Pattern BUILD_PLACEHOLDER = Pattern
            .compile("(?m)^[^#!\\r\\n]*?[\\s=:'\"/-]@[A-Za-z][\\w.-]*+@(?!\\w)");

    private final SourceOptions options;
    private final Destination destination;
    /** The files without a profile, by the path of their module with its slash. */
    private final Map<String, List<ArchiveEntry>> modules = new HashMap<>();
    private final Map<String, Optional<String>> names = new HashMap<>();
    private final Set<String> roots = new HashSet<>();

    SpringProject(List<ArchiveEntry> entries, SourceOptions options, Destination destination) {
        this.options = options;
        this.destination = destination;
        // A Config server may keep the files of many applications in its own resources.
        boolean isRepository = options.searchPaths() != null || (path("").endsWith("/config") && entries.stream()
                .anyMatch(entry -> entry.folder().isEmpty() && JoinedFiles.isSpringFile(entry.name())
                        && !FILE.matcher(path(entry.place())).matches()));
        for (ArchiveEntry entry : entries) {
            Matcher file = FILE.matcher(path(entry.place()));
            if (!isRepository && file.matches()) {
                List<ArchiveEntry> plain = modules.computeIfAbsent(file.group("module"), _ -> new ArrayList<>());
                if (file.group("profile") == null) {
                    plain.add(entry);
                }
            }
        }
        roots.addAll(modules.keySet());
        if (!modules.isEmpty()) {
            entries.stream().filter(entry -> UnrelatedFiles.isOfBuild(entry.path()))
                    .forEach(entry -> roots.add(path(entry.place()).replaceFirst("[^/]*$", "")));
        }
    }

    private String path(String place) {
        return options.location().resolve(place);
    }

    /** Returns whether a file is part of a project. Another file that the user has named is an item of its own. */
    boolean has(ArchiveEntry entry) {
        String path = path(entry.place());
        return (!options.location().selected() || FILE.matcher(path).matches())
                && roots.stream().anyMatch(path::startsWith);
    }

    FileNames.Place place(ArchiveEntry entry) {
        Matcher file = FILE.matcher(path(entry.place()));
        if (!file.matches()) {
            return FileNames.Place.skipped("part of a project, and no application file in src/main/resources");
        }
        if (!file.group("stem").equals(FileNames.SHARED)) {
            return FileNames.Place.skipped("read before the application connects to Roster");
        }
        requireNoBuildPlaceholder(entry);
        String module = file.group("module");
        String profile = Objects.requireNonNullElse(file.group("profile"), "");
        Optional<String> declared = names.computeIfAbsent(module, this::declaredName);
        String application = declared.orElseGet(() -> folderName(module));
        return new FileNames.Place(application + profile, DocumentFile.of(entry.name()).orElseThrow().format(),
                "file of the application " + application + (declared.isPresent() ? "" : ", named after its folder"),
                entry.path(), module, false);
    }

    /** In an item it would override the value that the build has put into the jar. */
    private void requireNoBuildPlaceholder(ArchiveEntry entry) {
        String text = entry.text(ImportLimits.MAX_DOCUMENT_BYTES, options.encoding()).text();
        BUILD_PLACEHOLDER.matcher(text).results().findFirst().ifPresent(found -> {
            throw new MalformedEntryException(new ImportError(new LineIndex(text).line(found.start()), 1,
                    "has a placeholder between two @ signs, which only Maven's resource filtering fills in",
                    "a copy of the file without that line"));
        });
    }

    /** The files that were not sent may have another name, so the folder counts only if the namespace confirms it. */
    private String folderName(String module) {
        String folder = module.replaceFirst("/$", "").replaceFirst(".*/", "");
        if (folder.isEmpty() || (options.location().selected() && !destination.knows(folder))) {
            throw new MalformedEntryException(ImportError.of("is of an application whose name is not known",
                    "spring.application.name in an application file that is read with it"));
        }
        return folder;
    }

    private Optional<String> declaredName(String module) {
        Map<String, String> values = new HashMap<>();
        for (ArchiveEntry entry : JoinedFiles.lowestFirst(Objects.requireNonNull(modules.get(module)))) {
            String text = entry.text(ImportLimits.MAX_DOCUMENT_BYTES, options.encoding()).text();
            SpringDocuments.load(DocumentFile.of(entry.name()).orElseThrow().format(), text).documents().stream()
                    .filter(document -> document.names().stream().noneMatch(SpringName::isCondition))
                    .flatMap(document -> document.properties().values().stream())
                    .forEach(property -> values.put(property.path(), property.value()));
        }
        return NAMES.stream().flatMap(name -> Stream.ofNullable(values.get(name))).findFirst()
                .map(name -> WITH_DEFAULT.matcher(name).replaceAll("$1")).filter(ItemName::isValid);
    }
}
