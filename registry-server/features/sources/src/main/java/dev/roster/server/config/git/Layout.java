package dev.roster.server.config.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.NameForm;
import dev.roster.server.config.GitRevisions;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.config.transfer.SearchPaths;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps files to item names. A <em>document</em> is a YAML or properties file where Config server looks for one; it gets
 * the name that Roster's own clients request, such as {@code orders-dev}. If several claim one name, Config server's
 * precedence decides. Flag sets and routing rules lose their
 * extension there too. All other files are named by their path, with dots for slashes.
 */
final class Layout {
    static final String SHARED = "application";

    /** Extensions of documents, highest precedence first. */
    private static final List<String> EXTENSIONS = List.of("properties", "yml", "yaml");
    private static final Pattern RESERVED = Pattern.compile("(roster\\.(?:flags|routing)\\..+?)(\\.json|\\.ya?ml)?");
    private static final NameForm ITEM_NAME = NameForm.of("._-", 128);
    private static final int MAX_READABLE_CHARACTERS = 100;
    private static final int HASH_CHARACTERS = 8;
    private static final Comparator<Claim> PREFERRED = Comparator.comparingInt((Claim claim) -> -claim.searchPath)
            .thenComparing(Claim::isShared).thenComparingInt(Claim::extension)
            .thenComparing(claim -> !claim.path.equals(GitRevisions.lookupPath(claim.path))).thenComparing(Claim::path);

    private final List<SearchPaths> searchPaths;
    private final String label;

    /**
     * The item that a file maps to.
     *
     * @param format derived from its extension
     * @param wanted the name that it claims as a document, null if it is not one
     */
    record Slot(ItemName item, DocumentFormat format, @Nullable String wanted) {
        /** Returns whether Spring can load the file, as a document or by an import. */
        boolean hasProperties() {
            return format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES;
        }

        boolean isDocument() {
            return wanted != null;
        }
    }

    /** A document's claim to a name, with its ranking criteria. The root folder is search path -1. */
    private record Claim(String path, String name, int searchPath, boolean isShared, int extension) {}

    Layout(GitLocation location) {
        this(location, location.branch());
    }

    Layout(GitLocation location, String label) {
        this.searchPaths = location.searchPaths().stream().map(SearchPaths::of).toList();
        this.label = label;
    }

    /** Maps each path to its item. The result depends only on the set of paths, not on their order. */
    Map<String, Slot> of(Collection<String> paths) {
        Map<String, Slot> slots = new HashMap<>();
        Map<String, String> wanted = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (Claim claim : paths.stream().flatMap(path -> claim(path).stream()).sorted(PREFERRED).toList()) {
            wanted.put(claim.path, claim.name);
            if (ITEM_NAME.accepts(claim.name) && taken.add(claim.name)) {
                slots.put(claim.path, new Slot(new ItemName(claim.name), format(claim.path), claim.name));
            }
        }
        // JSON comes first, so that a YAML file does not replace a set.
        for (String path : paths.stream().sorted().sorted(Comparator.comparing(Layout::isYaml)).toList()) {
            DocumentFormat format = isYaml(path) ? DocumentFormat.YAML : DocumentFormat.JSON;
            reservedName(path).filter(_ -> !slots.containsKey(path) && isSearched(path)).filter(taken::add)
                    .ifPresent(name -> slots.put(path, new Slot(new ItemName(name), format, null)));
        }
        for (String path : new TreeSet<>(paths)) {
            slots.computeIfAbsent(path, _ -> new Slot(byPath(path, taken), format(path), wanted.get(path)));
        }
        return slots;
    }

    /**
     * Returns the files that Spring reads together with a document, and that have lost its name, lowest precedence first.
     * They differ from it only in their extension.
     */
    static List<String> joinedTo(String path, Map<String, Slot> slots) {
        Slot slot = slots.get(path);
        return slot == null || !slot.item().value().equals(slot.wanted())
                ? List.of()
                : EXTENSIONS.reversed().stream().map(one -> path.substring(0, path.lastIndexOf('.') + 1) + one)
                        .filter(other -> !other.equals(path) && slots.containsKey(other)).toList();
    }

    /** Returns the flag set or routing item that a JSON file is named after. A flag set may be YAML, or have no extension. */
    static Optional<String> reservedName(String path) {
        Matcher name = RESERVED.matcher(path.substring(path.lastIndexOf('/') + 1));
        if (!name.matches()) {
            return Optional.empty();
        }
        boolean otherFormat = name.group(2) == null
                && DocumentFile.of(path).filter(file -> file.format() != DocumentFormat.JSON).isPresent();
        return ".json".equals(name.group(2)) || (!otherFormat && name.group(1).startsWith("roster.flags."))
                ? Optional.of(name.group(1)).filter(ITEM_NAME::accepts)
                : Optional.empty();
    }

    private static boolean isYaml(String path) {
        return format(path) == DocumentFormat.YAML;
    }

    private boolean isSearched(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 || searchPaths.stream()
                .anyMatch(one -> one.itemName(path.substring(0, slash), SHARED, label).isPresent());
    }

    /** Returns whether every application reads the document of this name. */
    static boolean isShared(String name) {
        return name.equals(SHARED) || name.startsWith(SHARED + "-");
    }

    /** Returns the application whose folder a file is in; the shortest name if search paths disagree. */
    Optional<String> application(String path) {
        int slash = path.lastIndexOf('/');
        String stem = path.substring(slash + 1).replaceFirst("\\.[^.]*$", "");
        return slash < 0
                ? Optional.empty()
                : searchPaths.stream().flatMap(one -> one.application(path.substring(0, slash), stem, label).stream())
                        .min(Comparator.comparingInt(String::length));
    }

    private Optional<Claim> claim(String path) {
        int slash = path.lastIndexOf('/');
        int dot = path.lastIndexOf('.');
        int extension = EXTENSIONS.indexOf(path.substring(dot + 1).toLowerCase(Locale.ROOT));
        if (dot <= slash || extension < 0) {
            return Optional.empty();
        }
        String stem = path.substring(slash + 1, dot);
        boolean isShared = isShared(stem);
        if (slash < 0) {
            return Optional.of(new Claim(path, stem, -1, isShared, extension));
        }
        for (int i = searchPaths.size() - 1; i >= 0; i--) {
            Optional<String> name = searchPaths.get(i).itemName(path.substring(0, slash), stem, label);
            if (name.isPresent()) {
                return Optional.of(new Claim(path, name.get(), i, isShared, extension));
            }
        }
        return Optional.empty();
    }

    static DocumentFormat format(String path) {
        return DocumentFile.of(path).map(DocumentFile::format).orElse(DocumentFormat.TEXT);
    }

    private static ItemName byPath(String path, Set<String> taken) {
        String dotted = path.replace('/', '.');
        String name = dotted;
        for (int attempt = 0; !ITEM_NAME.accepts(name) || !taken.add(name); attempt++) {
            String readable = dotted.substring(0, Math.min(dotted.length(), MAX_READABLE_CHARACTERS))
                    .replaceAll("[^\\w.-]", "_");
            String hash = UUID.nameUUIDFromBytes((attempt + "/" + path).getBytes(UTF_8)).toString().substring(0,
                    HASH_CHARACTERS);
            name = (readable + "-" + hash).replaceFirst("^[._-]+", "");
        }
        return new ItemName(name);
    }
}
