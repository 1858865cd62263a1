package dev.roster.server.config.check;

import dev.roster.internal.NearestName;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.check.CheckFinding.Kind;
import dev.roster.server.config.check.SuppliedBuilds.Build;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates documents against the uploaded and the supplied metadata of an application together. Where both describe
 * a property, the uploaded description counts. Not thread-safe.
 */
final class KnownProperties {

    /** Maximum findings per document that get a name suggestion, since each one scans all known names. */
    private static final int MAX_GUESSES = 100;

    /** Maximum characters of known names that the suggestions for one document scan in all. */
    private static final long MAX_SCANNED_CHARACTERS = 16_000_000;

    /** How far into a name of a document the name of an enclosing property is looked for. */
    private static final int MAX_PREFIX_CHARACTERS = 512;

    private static final String ALL_BELOW = ".*";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]{1,255}+)(?=[:}]|(\\$\\{))");

    private final ApplicationMetadata uploaded;
    private final boolean suppliedRefuses;
    private final boolean suggests;
    private final boolean complete;
    private final NavigableMap<String, CheckedProperty> properties = new TreeMap<>();

    /** Names that the application reads without describing them. They do not make their neighbours unknown. */
    private final Set<String> names = new HashSet<>();
    private final Set<String> uploadedRoots = new HashSet<>();
    private final Set<String> suppliedRoots = new HashSet<>();

    /** @param suggests whether findings may name other properties of the metadata */
    KnownProperties(ApplicationMetadata uploaded, SuppliedBuilds supplied, ReadView view, NamespaceName namespace,
            boolean suggests) {
        this.suggests = suggests;
        this.uploaded = uploaded;
        this.suppliedRefuses = supplied.refuses();
        boolean newestIsComplete = false;
        Set<MetadataFile> merged = new HashSet<>();
        for (Build build : supplied.builds().reversed()) {
            List<MetadataFile> files = build.storedFiles(view, namespace).toList();
            // Files that other applications have added since the manifest may exceed the limits.
            boolean fits = Build.fits(files);
            newestIsComplete = fits && files.size() == build.files().size();
            if (fits) {
                files.stream().filter(merged::add).flatMap(file -> file.properties().stream()).forEach(
                        one -> properties.merge(PropertyName.uniform(one.name()), one, KnownProperties::agreed));
            }
            build.names().forEach(name -> names.add(PropertyName.uniform(name)));
        }
        this.complete = newestIsComplete;
        // While a file is missing, any name may be in it.
        if (newestIsComplete) {
            properties.keySet().forEach(name -> suppliedRoots.add(PropertyName.root(name)));
        }
        properties.putAll(uploaded.properties());
        uploaded.properties().keySet().forEach(name -> uploadedRoots.add(PropertyName.root(name)));
    }

    /** Merges two descriptions of a property so that nothing is a fault that works in one of the builds. */
    private static CheckedProperty agreed(CheckedProperty older, CheckedProperty newer) {
        return new CheckedProperty(newer.name(), Objects.equals(older.type(), newer.type()) ? newer.type() : null,
                older.deprecated() || newer.deprecated(), older.removed() && newer.removed(),
                newer.replacement() == null ? older.replacement() : newer.replacement());
    }

    /**
     * Validates a document. Findings are in document order.
     *
     * @param related the other documents that the application loads; asked only if a name seems unknown
     */
    List<CheckFinding> check(DocumentFormat format, String content, Supplier<List<String>> related) {
        List<DocumentProperty> all = propertiesOf(format, content);
        Set<String> referenced = new HashSet<>();
        all.forEach(property -> addReferences(property.value(), referenced));
        if (all.stream().anyMatch(property -> isUnknown(property, referenced))) {
            related.get().forEach(document -> addReferences(document, referenced));
        }
        return check(all, referenced, 1);
    }

    /** Returns the properties of a document; none if Spring applications do not load its format. */
    static List<DocumentProperty> propertiesOf(DocumentFormat format, String content) {
        return format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES || format == DocumentFormat.JSON
                ? DocumentProperties.read(format, content).properties()
                : List.of();
    }

    /**
     * Validates the properties of a document.
     *
     * @param referenced what {@link #addReferences} has found in the documents that the application loads
     * @param applications how many applications share the effort for suggestions
     */
    List<CheckFinding> check(List<DocumentProperty> all, Set<String> referenced, int applications) {
        long scanned = properties.keySet().stream().mapToLong(String::length).sum();
        long guesses = Math.min(MAX_GUESSES, MAX_SCANNED_CHARACTERS / applications / Math.max(1, scanned));
        List<CheckFinding> findings = new ArrayList<>();
        for (DocumentProperty property : all) {
            String name = PropertyName.uniform(property.path());
            CheckedProperty known = properties.get(name);
            if (known != null && !isEmptyGroup(name, property)) {
                checkKnown(property, name, known, referenced, findings);
            } else if (isUnknown(property, referenced)) {
                String root = PropertyName.root(name);
                String near = suggests && findings.size() < guesses ? nearest(name).orElse(null) : null;
                findings.add(finding(Kind.UNKNOWN, property, "is unknown",
                        near == null ? "a property of the application" : "perhaps " + near, near,
                        (uploaded.refuses() && uploadedRoots.contains(root))
                                || (suppliedRefuses && suppliedRoots.contains(root))));
            }
        }
        return findings;
    }

    private void checkKnown(DocumentProperty property, String name, CheckedProperty known, Set<String> referenced,
            List<CheckFinding> findings) {
        boolean isUploaded = uploaded.properties().containsKey(name);
        boolean refuses = isUploaded ? uploaded.refuses() : suppliedRefuses;
        String replacement = suggests ? known.replacement() : null;
        String instead = Objects.requireNonNullElse(replacement, "no such property");
        // A library may have dropped a property that the application still reads itself.
        if (known.removed() && (isUploaded || !(names.contains(name) || referenced.contains(name)))) {
            findings.add(finding(Kind.REMOVED, property, "is not read any more", instead, replacement, refuses));
        } else if (known.deprecated()) {
            findings.add(finding(Kind.DEPRECATED, property, "is deprecated", instead, replacement, false));
        }
        String type = known.type();
        if (type != null && !property.path().endsWith("]")) {
            ValueTypes.refusal(type, property.value()).ifPresent(expected -> findings
                    .add(finding(Kind.WRONG_TYPE, property, "has a wrong value", expected, null, refuses)));
        }
    }

    private static CheckFinding finding(Kind kind, DocumentProperty property, String problem, String expected,
            @Nullable String replacement, boolean rejects) {
        return new CheckFinding(kind, property.line(), property.column(), property.path(),
                property.path() + " " + problem, expected, replacement, rejects);
    }

    private boolean isUnknown(DocumentProperty property, Set<String> referenced) {
        String root = PropertyName.root(PropertyName.uniform(property.path()));
        return (uploadedRoots.contains(root) || suppliedRoots.contains(root)) && !knows(property, referenced);
    }

    /** Returns whether the metadata covers all of a build. An upload may describe only one library. */
    boolean isComplete() {
        return complete;
    }

    /** Returns whether the application declares a property whose uniform name passes a test. */
    boolean declares(Predicate<String> test) {
        return properties.keySet().stream().anyMatch(test);
    }

    /** Returns whether code or a placeholder of the application names a property. */
    boolean refersTo(DocumentProperty property, Set<String> referenced) {
        String name = PropertyName.uniform(property.path());
        return names.contains(name) || referenced.contains(name);
    }

    /** Returns whether the application declares a property, or refers to it. */
    boolean knows(DocumentProperty property, Set<String> referenced) {
        String name = PropertyName.uniform(property.path());
        Predicate<String> isRead = one -> names.contains(one) || referenced.contains(one);
        if (properties.containsKey(name) || isRead.test(name) || isRead.test(name + ALL_BELOW)
                || isEmptyGroup(name, property)) {
            return true;
        }
        for (int dot = name.indexOf('.'); dot > 0 && dot < MAX_PREFIX_CHARACTERS; dot = name.indexOf('.', dot + 1)) {
            String prefix = name.substring(0, dot);
            if (isRead.test(prefix + ALL_BELOW) || isOpen(properties.get(prefix))) {
                return true;
            }
        }
        return false;
    }

    static boolean isOpen(@Nullable CheckedProperty property) {
        if (property == null) {
            return false;
        }
        String type = property.type();
        return type == null || ValueTypes.isOpen(type);
    }

    private boolean isEmptyGroup(String name, DocumentProperty property) {
        String below = property.value().isEmpty() ? properties.ceilingKey(name + ".") : null;
        return below != null && below.startsWith(name + ".");
    }

    /** Adds the names in placeholders. Of {@code ${a.b.${c}}} it is only known that it reads below {@code a.b}. */
    static void addReferences(String text, Set<String> references) {
        Matcher placeholder = PLACEHOLDER.matcher(text);
        while (placeholder.find()) {
            String name = PropertyName.uniform(placeholder.group(1));
            references.add(placeholder.group(2) == null
                    ? name
                    : name.substring(0, Math.max(0, name.lastIndexOf('.'))) + ALL_BELOW);
        }
    }

    private Optional<String> nearest(String name) {
        return NearestName.among(properties.keySet(), name)
                .map(uniform -> Objects.requireNonNull(properties.get(uniform)).name());
    }
}
