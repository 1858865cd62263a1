package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.transfer.DocumentFile.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a folder of documents, such as a Git working tree that Spring Cloud Config serves ({@code application.yml},
 * {@code orders-production.yml}, folders by application; see its reference, "Git Backend"). Hidden files and folders,
 * such as {@code .git}, and documentation are ignored. Other text files are resources, named by their path.
 */
final class FilesReader implements SourceReader {
    private static final String SHARED = "application";

    /**
     * The item that a file maps to.
     *
     * @param name name of the item, null if no application reads the file
     * @param takenFor how it was interpreted, or why it is skipped
     */
    private record Place(@Nullable String name, String takenFor) {}

    @Override
    public void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings) {
        List<ArchiveEntry> resources = new ArrayList<>();
        for (ArchiveEntry entry : entries) {
            DocumentFile file = DocumentFile.of(entry.name()).orElse(null);
            if (entry.isHidden() || (file == null && UnrelatedFiles.isDocumentation(entry.path()))) {
                findings.ignore(entry.place(), entry.isHidden() ? "hidden" : "no extension of a document");
            } else if (file == null || !addDocument(entry, file, options, findings)) {
                resources.add(entry);
            }
        }
        // Last, so that a resource never takes the name of a document. Those at the top win, as in Config server.
        resources.sort(Comparator.comparing(ArchiveEntry::folder));
        resources.forEach(entry -> addResource(entry, options, findings));
    }

    /** Adds or ignores a file; returns false if it is a resource instead. */
    private static boolean addDocument(ArchiveEntry entry, DocumentFile file, SourceOptions options,
            Findings findings) {
        Place place = place(entry.folder(), file.stem(), options);
        if (place.name != null) {
            findings.addFile(entry,
                    options.keepExtensions() ? place.name + entry.name().substring(file.stem().length()) : place.name,
                    text -> isUnrelated(entry, file, text)
                            ? new Found(DocumentFormat.TEXT, text, "plain text, since it is no Spring configuration")
                            : document(file.format(), text, place.takenFor));
            return true;
        }
        boolean hasProperties = file.format() == DocumentFormat.YAML || file.format() == DocumentFormat.PROPERTIES;
        if (hasProperties) {
            findings.ignore(entry.place(), place.takenFor);
        }
        return hasProperties;
    }

    private static boolean isUnrelated(ArchiveEntry entry, DocumentFile file, String text) {
        return file.format() == DocumentFormat.YAML && !isOf(SHARED, file.stem())
                && (UnrelatedFiles.isOfAnotherTool(entry.path(), text) || UnrelatedFiles.isList(text))
                && file.format().check(text).isPresent();
    }

    /** A resource on a search path is named so that Config clients find it as they did there. */
    private static void addResource(ArchiveEntry entry, SourceOptions options, Findings findings) {
        String label = options.label();
        SearchPaths paths = options.searchPaths();
        SearchPaths.Place found = paths == null || entry.folder().isEmpty()
                ? null
                : paths.find(entry.folder(), SHARED, label).orElse(null);
        if (found == null) {
            boolean inLabel = label != null && entry.path().startsWith(label + "/");
            findings.addResource(entry, entry.path().substring(inLabel ? (label + "/").length() : 0).replace('/', '.'));
        } else if (found.label() != null && !found.label().equals(label)) {
            findings.ignore(entry.place(), "of the label " + found.label());
        } else {
            int dot = entry.name().contains(".") ? entry.name().lastIndexOf('.') : entry.name().length();
            findings.addResource(entry, (found.application() == null ? "" : found.application() + ".")
                    + withProfile(entry.name().substring(0, dot), found.profile()) + entry.name().substring(dot));
        }
    }

    private static String withProfile(String name, @Nullable String profile) {
        return profile == null || name.endsWith("-" + profile) ? name : name + "-" + profile;
    }

    /** The Apollo portal exports a single namespace as an item list in a file that is named like a document. */
    private static Found document(DocumentFormat format, String text, String takenFor) {
        if (LfsPointer.matches(text)) {
            throw new MalformedEntryException(ImportError.of(LfsPointer.PROBLEM, "the file itself: run git lfs pull"));
        }
        return ApolloItems.isList(format, text)
                ? new Found(format, ApolloItems.document(format, text),
                        takenFor + ", in the form in which Apollo exports a namespace")
                : new Found(format, text, takenFor);
    }

    private static Place place(String path, String stem, SourceOptions options) {
        String folder = path;
        String ofLabel = "";
        String label = options.label();
        boolean atTheTop = options.searchPaths() == null || !options.searchPaths().needLabel();
        if (label != null && atTheTop && (path + "/").startsWith(label + "/")) {
            folder = path.substring(Math.min(path.length(), label.length() + 1));
            ofLabel = " of the label " + label;
        }
        if (folder.isEmpty()) {
            return new Place(stem, "file" + ofLabel);
        }
        if (options.searchPaths() != null) {
            return onSearchPath(folder, stem, options.searchPaths(), label);
        }
        String name = name(folder, stem);
        String last = folder.substring(folder.lastIndexOf('/') + 1);
        return new Place(name, name.startsWith(folder.replace('/', '.') + "." + stem)
                ? "file" + ofLabel + ", with the folder " + folder + " in front of its name"
                : "file" + ofLabel + " of the application " + last);
    }

    /** Returns the name of the item for a file in a folder, empty if no application reads the file. */
    static Optional<String> nameOnSearchPath(String folder, String stem, SearchPaths paths, String label) {
        return Optional.ofNullable(onSearchPath(folder, stem, paths, label).name);
    }

    /** As in Spring Cloud Config, an application reads files with its own name and those named "application". */
    private static Place onSearchPath(String folder, String stem, SearchPaths paths, @Nullable String label) {
        SearchPaths.Place found = paths.find(folder, stem, label).orElse(null);
        if (found == null) {
            return new Place(null, "on none of the search paths");
        }
        if (found.label() != null && !found.label().equals(label)) {
            return new Place(null, "of the label " + found.label());
        }
        String application = found.application();
        String name = stem;
        if (application != null) {
            if (isOf(SHARED, stem)) {
                name = application + stem.substring(SHARED.length());
            } else if (!isOf(application, stem)) {
                return new Place(null,
                        "not read by any application: in the folder of " + application + ", but named differently");
            }
        }
        return new Place(withProfile(name, found.profile()),
                "file" + (application == null ? "" : " of the application " + application)
                        + (found.profile() == null ? "" : " for the profile " + found.profile()));
    }

    private static boolean isOf(String application, String stem) {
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
        return isOf(last, stem) ? above + stem : path + "." + stem;
    }
}
