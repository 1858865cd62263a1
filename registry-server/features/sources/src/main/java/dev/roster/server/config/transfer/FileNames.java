package dev.roster.server.config.transfer;

import dev.roster.internal.ItemNames;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import dev.roster.server.security.ApplicationItems;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule that gives a file its item, for imports, the command line and the console. Git sync names its documents by
 * the same search paths, and has the last word in a namespace that follows a repository.
 */
final class FileNames {
    static final String SHARED = "application";

    /** The most folders above the files that are tried as a part of their names. */
    private static final int MAX_FOLDERS_ABOVE = 4;

    /**
     * What a file is read as.
     *
     * @param name name of the item, null if the file is skipped
     * @param format null for a resource, which is plain text if it can be an item at all
     * @param takenFor how it was interpreted, or why it is skipped
     * @param path its name in an export
     * @param group the same for the files that Spring reads as one
     * @param mayBeText whether it is plain text if it is not valid in its format
     */
    record Place(@Nullable String name, @Nullable DocumentFormat format, String takenFor, String path, String group,
            boolean mayBeText) {
        static Place skipped(String reason) {
            return new Place(null, null, reason, "", "", false);
        }
    }

    private record Name(@Nullable String value, String takenFor) {}

    private final SourceOptions options;
    private final FileLocation location;
    private final Destination destination;

    FileNames(SourceOptions options, Destination destination) {
        this.options = options;
        this.location = options.location();
        this.destination = destination;
    }

    /** Returns the places of the files if they are of the repository that the namespace follows, and the user has not chosen the item. */
    Optional<Function<ArchiveEntry, Place>> inRepository(List<ArchiveEntry> entries) {
        List<String> paths = entries.stream().map(entry -> location.resolve(entry.path())).toList();
        return destination.repositories()
                .items(destination.view(), destination.namespace(), paths,
                        !location.selected() && location.resolve("").isEmpty())
                // Files that are nothing to the repository where they lie are from somewhere else, such as drafts.
                .filter(items -> location.item() == null && (location.resolve("").isEmpty()
                        || items.values().stream().anyMatch(item -> item.isDocument() || item.isPublished())))
                .map(items -> entry -> {
                    RepositoryFiles.FileItem item = items.get(location.resolve(entry.path()));
                    if (item == null) {
                        return Place.skipped("outside the folder and patterns that the namespace follows");
                    }
                    String name = item.name().value();
                    return new Place(name, item.format() == DocumentFormat.TEXT ? null : item.format(),
                            "file of the repository", entry.path(), entry.path(), !item.isDocument() && destination
                                    .item(name).filter(now -> now.entry().format() == item.format()).isEmpty());
                });
    }

    /** Returns the places of the files of a tree or project. The function throws {@link MalformedEntryException}. */
    Function<ArchiveEntry, Place> of(List<ArchiveEntry> entries) {
        String item = location.item();
        if (item != null) {
            ItemNames.withoutExtension(item).filter(_ -> !options.keepExtensions() && destination.item(item).isEmpty())
                    .ifPresent(meant -> {
                        throw new UnusableArchiveException(item, "would be a new item that no starter reads",
                                "the item " + meant
                                        + ", or keepExtensions (--keep-extensions) if the extension is meant");
                    });
            return entry -> selected(entry, item, "file", entry.path());
        }
        SpringProject project = new SpringProject(entries, options, destination);
        String folder = folderInNames(location.resolve(""),
                entries.stream().filter(entry -> !project.has(entry)).toList());
        return entry -> project.has(entry)
                ? project.place(entry)
                : inTree(entry, FileLocation.join(folder, entry.folder()));
    }

    /**
     * Returns the end of a folder's path that is a part of its files' names. Only the namespace can tell
     * {@code orders/application.yml} from the shared {@code application.yml} in a folder of any name.
     *
     * @throws UnusableArchiveException if it does not
     */
    String folderInNames(String folder, List<ArchiveEntry> entries) {
        List<ArchiveEntry> documents = entries.stream()
                .filter(entry -> !entry.isHidden() && DocumentFile.of(entry.name()).isPresent()).toList();
        if (folder.isEmpty() || Boolean.FALSE.equals(options.keepFolder())) {
            return "";
        }
        if (options.searchPaths() != null) {
            return options.searchPaths().find(folder, SHARED, options.label()).isPresent() && location.selected()
                    ? folder
                    : "";
        }
        String best = "";
        long most = Math.max(1, existing("", documents));
        List<String> names = List.of(folder.split("/", -1));
        for (int count = 1; count <= Math.min(names.size(), MAX_FOLDERS_ABOVE); count++) {
            String end = String.join("/", names.subList(names.size() - count, names.size()));
            long found = existing(end, documents);
            if (found >= most && documents.stream().anyMatch(one -> !nameIn(end, one).equals(nameIn("", one)))) {
                best = end;
                most = found;
            }
        }
        String last = names.getLast();
        ArchiveEntry shared = documents.stream().filter(one -> one.folder().isEmpty() && isOf(SHARED, stem(one)))
                .findFirst().orElse(null);
        if (!best.isEmpty() || shared == null) {
            return best;
        }
        boolean alone = documents.stream().filter(entry -> JoinedFiles.isSpringFile(entry.name()))
                .allMatch(entry -> entry.folder().isEmpty() && (isSetOf(last, stem(entry))
                        || Stream.of(SHARED, "bootstrap", last).anyMatch(name -> isOf(name, stem(entry)))));
        boolean known = destination.knows(last);
        boolean enclosing = last.equals("config") || last.equals(destination.namespace().value());
        if (Boolean.TRUE.equals(options.keepFolder())
                ? alone || known
                : alone && (known || (location.selected() && names.size() == 1 && !enclosing))) {
            return last;
        }
        if (enclosing || (!alone && !known)) {
            return "";
        }
        throw new UnusableArchiveException(shared.name(), "is in the folder " + last
                + ", which may be an application's folder or just an enclosing one",
                "keepFolder (--keep-folder) to be set: true for the item " + last + ", false for the shared item "
                        + SHARED);
    }

    /** The shared items are no evidence: most namespaces have them. */
    private long existing(String folder, List<ArchiveEntry> documents) {
        return documents.stream().map(entry -> nameIn(folder, entry)).distinct()
                .filter(name -> !isOf(SHARED, name) && destination.item(name).isPresent()).count();
    }

    private static String nameIn(String folder, ArchiveEntry document) {
        return name(FileLocation.join(folder, document.folder()), stem(document));
    }

    /** Returns whether a name is that of an application's flags or routing rules. */
    private static boolean isSetOf(String application, String stem) {
        return !stem.equals(application) && ApplicationItems.stem(stem).equals(application);
    }

    private Place inTree(ArchiveEntry entry, String folder) {
        String path = FileLocation.join(folder, entry.name());
        DocumentFile file = DocumentFile.of(entry.name()).orElse(null);
        if (!location.selected() && UnrelatedFiles.isOfBuild(path)) {
            return Place.skipped("belongs to a build tool");
        }
        // Spring reads config/ together with the folder above it. An item that has that folder in its name stays.
        boolean isBeside = file != null && folder.equals("config") && options.searchPaths() == null
                && !Boolean.TRUE.equals(options.keepFolder()) && destination.item(name(folder, file.stem())).isEmpty();
        Name name = file == null ? new Name(null, "") : document(isBeside ? "" : folder, file.stem(), options);
        if (file != null && name.value != null) {
            String extended = name.value + entry.name().substring(file.stem().length());
            if (location.selected()) {
                return selected(entry, options.keepExtensions() || isOnlyAs(extended, name.value, file.format())
                        ? extended
                        : name.value, name.takenFor, path);
            }
            return new Place(options.keepExtensions() ? extended : name.value, file.format(), name.takenFor, path,
                    (isBeside ? "" : entry.folder()) + "/" + file.stem(), false);
        }
        if (JoinedFiles.isSpringFile(entry.name())) {
            return Place.skipped(name.takenFor);
        }
        Name resource = resource(folder, entry.name());
        if (resource.value == null) {
            return Place.skipped(resource.takenFor);
        }
        boolean isAsked = location.selected()
                && (options.format() != null || destination.item(resource.value).isPresent());
        if (!isAsked && file == null && UnrelatedFiles.isDocumentation(path)) {
            return Place.skipped("no extension of a document");
        }
        return isAsked || (location.selected() && !entry.name().contains("."))
                ? selected(entry, resource.value, "file", path)
                : new Place(resource.value, null, "", path, path, false);
    }

    /** An item keeps its extension if it has that already, as those of Nacos clients do. */
    private boolean isOnlyAs(String extended, String name, DocumentFormat format) {
        return destination.item(extended).isPresent()
                && destination.item(name).filter(other -> other.entry().format() == format).isEmpty();
    }

    /** A file that the user has named may get its format from an option, or from its item. */
    private Place selected(ArchiveEntry entry, String name, String takenFor, String path) {
        Optional<DocumentFormat> current = destination.item(name).map(release -> release.entry().format());
        DocumentFormat format = Optional.ofNullable(options.format())
                .or(() -> DocumentFile.of(entry.name()).map(DocumentFile::format)
                        .filter(found -> current.isEmpty() || found != DocumentFormat.TEXT))
                .or(() -> current)
                .orElseThrow(
                        () -> new MalformedEntryException(ImportError.of("has a name that does not tell its format",
                                "format (--format) to be yaml, properties, json, toml, xml or text")));
        return new Place(name, format, takenFor, path, entry.folder() + "/" + stem(entry), false);
    }

    /** A resource on a search path is named so that Config clients find it as they did there. */
    private Name resource(String folder, String file) {
        String label = options.label();
        SearchPaths paths = options.searchPaths();
        SearchPaths.Place found = paths == null || folder.isEmpty()
                ? null
                : paths.find(folder, SHARED, label).orElse(null);
        if (found == null) {
            String path = FileLocation.join(folder, file);
            boolean inLabel = label != null && path.startsWith(label + "/");
            return new Name(path.substring(inLabel ? (label + "/").length() : 0).replace('/', '.'), "");
        }
        if (found.label() != null && !found.label().equals(label)) {
            return new Name(null, "of the label " + found.label());
        }
        int dot = file.contains(".") ? file.lastIndexOf('.') : file.length();
        return new Name((found.application() == null ? "" : found.application() + ".")
                + withProfile(file.substring(0, dot), found.profile()) + file.substring(dot), "");
    }

    private static String stem(ArchiveEntry entry) {
        return DocumentFile.of(entry.name()).map(DocumentFile::stem).orElse(entry.name());
    }

    private static String withProfile(String name, @Nullable String profile) {
        return profile == null || name.endsWith("-" + profile) ? name : name + "-" + profile;
    }

    private static Name document(String path, String stem, SourceOptions options) {
        String folder = path;
        String ofLabel = "";
        String label = options.label();
        boolean atTheTop = options.searchPaths() == null || !options.searchPaths().needLabel();
        if (label != null && atTheTop && (path + "/").startsWith(label + "/")) {
            folder = path.substring(Math.min(path.length(), label.length() + 1));
            ofLabel = " of the label " + label;
        }
        if (folder.isEmpty()) {
            return new Name(stem, "file" + ofLabel);
        }
        if (options.searchPaths() != null) {
            boolean isSet = isSetOf(ApplicationItems.stem(stem), stem)
                    && onSearchPath(folder, SHARED, options.searchPaths(), label).value != null;
            return isSet ? new Name(stem, "file") : onSearchPath(folder, stem, options.searchPaths(), label);
        }
        String name = name(folder, stem);
        String last = folder.substring(folder.lastIndexOf('/') + 1);
        return new Name(name, name.startsWith(folder.replace('/', '.') + "." + stem)
                ? "file" + ofLabel + ", with the folder " + folder + " in front of its name"
                : "file" + ofLabel + " of the application " + last);
    }

    /** Returns the name of the item for a file in a folder, empty if no application reads the file. */
    static Optional<String> nameOnSearchPath(String folder, String stem, SearchPaths paths, String label) {
        return Optional.ofNullable(onSearchPath(folder, stem, paths, label).value);
    }

    /** As in Spring Cloud Config, an application reads files with its own name and those named "application". */
    private static Name onSearchPath(String folder, String stem, SearchPaths paths, @Nullable String label) {
        SearchPaths.Place found = paths.find(folder, stem, label).orElse(null);
        if (found == null) {
            return new Name(null, "on none of the search paths");
        }
        if (found.label() != null && !found.label().equals(label)) {
            return new Name(null, "of the label " + found.label());
        }
        String application = found.application();
        String name = stem;
        if (application != null) {
            if (isOf(SHARED, stem)) {
                name = application + stem.substring(SHARED.length());
            } else if (!isOf(application, stem)) {
                return new Name(null,
                        "not read by any application: in the folder of " + application + ", but named differently");
            }
        }
        return new Name(withProfile(name, found.profile()),
                "file" + (application == null ? "" : " of the application " + application)
                        + (found.profile() == null ? "" : " for the profile " + found.profile()));
    }

    static boolean isOf(String application, String stem) {
        return stem.equals(application) || stem.startsWith(application + "-");
    }

    /**
     * Returns the item name. {@code application} in a folder maps to the application named by the folder, and a file
     * that starts with its folder's name does not repeat it. Other folders become a dotted prefix.
     */
    static String name(String folder, String stem) {
        if (folder.isEmpty()) {
            return stem;
        }
        String path = folder.replace('/', '.');
        String last = folder.substring(folder.lastIndexOf('/') + 1);
        String above = path.substring(0, path.length() - last.length());
        if (isOf(SHARED, stem)) {
            return path + stem.substring(SHARED.length());
        }
        return isSetOf(last, stem) ? stem : isOf(last, stem) ? above + stem : path + "." + stem;
    }
}
