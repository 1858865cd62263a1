package dev.roster.server.config.check;

import dev.roster.internal.NearestName;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.check.CheckFinding.Kind;
import dev.roster.server.config.check.SuppliedBuilds.Build;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

    private final ApplicationMetadata uploaded;
    private final boolean suppliedRefuses;
    private final boolean suggests;
    private final boolean complete;

    /** The files of older builds come first. They are not merged, since most are shared with other applications. */
    private final List<PropertyIndex> files = new ArrayList<>();

    private final Map<String, List<PropertyIndex>> filesByRoot = new HashMap<>();

    /** Names that the application reads without describing them. They do not make their neighbours unknown. */
    private final ReadNames names = new ReadNames();

    /** @param suggests whether findings may name other properties of the metadata */
    KnownProperties(ApplicationMetadata uploaded, SuppliedBuilds supplied, ReadView view, NamespaceName namespace,
            boolean suggests) {
        this.suggests = suggests;
        this.uploaded = uploaded;
        this.suppliedRefuses = supplied.refuses();
        boolean newestIsComplete = false;
        Set<PropertyIndex> merged = new HashSet<>();
        for (Build build : supplied.builds().reversed()) {
            List<MetadataFile> files = build.storedFiles(view, namespace).toList();
            // Files that other applications have added since the manifest may exceed the limits.
            boolean fits = Build.fits(files);
            newestIsComplete = fits && files.size() == build.files().size();
            if (fits) {
                files.stream().map(PropertyIndex::of).filter(merged::add).forEach(this.files::add);
            }
            build.names().forEach(name -> names.add(PropertyName.uniform(name)));
        }
        this.complete = newestIsComplete;
        files.forEach(file -> file.roots
                .forEach(root -> filesByRoot.computeIfAbsent(root, _ -> new ArrayList<>()).add(file)));
    }

    private @Nullable CheckedProperty find(String name, String root) {
        CheckedProperty found = uploaded.index().byName.get(name);
        if (found != null) {
            return found;
        }
        for (PropertyIndex file : filesByRoot.getOrDefault(root, List.of())) {
            CheckedProperty newer = file.byName.get(name);
            if (newer != null) {
                found = found == null ? newer : PropertyIndex.agreed(found, newer);
            }
        }
        return found;
    }

    private Stream<PropertyIndex> indexes() {
        return Stream.concat(files.stream(), Stream.of(uploaded.index()));
    }

    /** While a file is missing, any name may be in it. */
    private boolean isSuppliedRoot(String root) {
        return complete && filesByRoot.containsKey(root);
    }

    /**
     * Validates a document. Findings are in document order.
     *
     * @param related the other documents that the application loads; asked only if a name seems unknown
     */
    List<CheckFinding> check(DocumentFormat format, String content, Supplier<List<String>> related) {
        List<NamedProperty> all = NamedProperty.of(format, content);
        ReadNames referenced = new ReadNames();
        all.forEach(one -> referenced.addPlaceholders(one.property().value()));
        if (all.stream().anyMatch(property -> isUnknown(property, referenced))) {
            related.get().forEach(referenced::addPlaceholders);
        }
        return check(all, referenced, 1);
    }

    /**
     * Validates the properties of a document.
     *
     * @param referenced the names in the placeholders in the documents that the application loads
     * @param applications how many applications share the effort for suggestions
     */
    List<CheckFinding> check(List<NamedProperty> all, ReadNames referenced, int applications) {
        // A name counts for each file that has it, since each is scanned.
        long scanned = indexes().mapToLong(index -> index.characters).sum();
        long guesses = Math.min(MAX_GUESSES, MAX_SCANNED_CHARACTERS / applications / Math.max(1, scanned));
        List<CheckFinding> findings = new ArrayList<>();
        for (NamedProperty one : all) {
            CheckedProperty known = find(one.name(), one.root());
            if (known != null && !isEmptyGroup(one)) {
                checkKnown(one.property(), one.name(), known, referenced, findings);
            } else if (isUnknown(one, referenced)) {
                String root = one.root();
                String near = suggests && findings.size() < guesses ? nearest(one.name()).orElse(null) : null;
                findings.add(finding(Kind.UNKNOWN, one.property(), "is unknown",
                        near == null ? "a property of the application" : "perhaps " + near, near,
                        (uploaded.refuses() && uploaded.index().roots.contains(root))
                                || (suppliedRefuses && isSuppliedRoot(root))));
            }
        }
        return findings;
    }

    Optional<CheckFinding> firstWrongType(List<NamedProperty> all) {
        List<CheckFinding> findings = new ArrayList<>();
        for (NamedProperty one : all) {
            CheckedProperty known = find(one.name(), one.root());
            if (known != null) {
                checkKnown(one.property(), one.name(), known, new ReadNames(), findings);
            }
        }
        return findings.stream().filter(found -> found.kind() == Kind.WRONG_TYPE).findFirst();
    }

    private void checkKnown(DocumentProperty property, String name, CheckedProperty known, ReadNames referenced,
            List<CheckFinding> findings) {
        boolean isUploaded = uploaded.properties().containsKey(name);
        boolean refuses = isUploaded ? uploaded.refuses() : suppliedRefuses;
        String replacement = suggests ? known.replacement() : null;
        String instead = Objects.requireNonNullElse(replacement, "no such property");
        // A library may have dropped a property that the application still reads itself.
        if (known.removed() && (isUploaded || !(names.has(name) || referenced.has(name)))) {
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

    private boolean isUnknown(NamedProperty property, ReadNames referenced) {
        return (uploaded.index().roots.contains(property.root()) || isSuppliedRoot(property.root()))
                && !knows(property, referenced);
    }

    /** Returns whether the metadata covers all of a build. An upload may describe only one library. */
    boolean isComplete() {
        return complete;
    }

    /** Returns whether the application declares a property whose uniform name passes a test. */
    boolean declares(Predicate<String> test) {
        return indexes().flatMap(index -> index.byName.keySet().stream()).anyMatch(test);
    }

    /** Returns whether code or a placeholder of the application names a property. */
    boolean refersTo(NamedProperty property, ReadNames referenced) {
        return names.has(property.name()) || referenced.has(property.name());
    }

    /** Returns whether the application declares a property, or refers to it. */
    boolean knows(NamedProperty property, ReadNames referenced) {
        String name = property.name();
        return find(name, property.root()) != null || refersTo(property, referenced) || names.hasAllBelow(name)
                || referenced.hasAllBelow(name) || isEmptyGroup(property)
                || readsAllBelow(property.parent(), property.root(), referenced);
    }

    /** @param parent ends with a dot, unless it is empty */
    private boolean readsAllBelow(String parent, String root, ReadNames referenced) {
        if (!names.hasParents() && !referenced.hasParents() && !filesByRoot.containsKey(root)
                && !uploaded.index().roots.contains(root)) {
            return false;
        }
        for (int dot = parent.indexOf('.'); dot > 0; dot = parent.indexOf('.', dot + 1)) {
            String prefix = parent.substring(0, dot);
            if (names.hasAllBelow(prefix) || referenced.hasAllBelow(prefix) || isOpen(find(prefix, root))) {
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

    private boolean isEmptyGroup(NamedProperty one) {
        return one.property().value().isEmpty() && indexes().anyMatch(index -> index.hasBelow(one.name()));
    }

    private Optional<String> nearest(String name) {
        return NearestName.among(indexes().flatMap(index -> index.nearest(name).stream()).toList(), name)
                .map(uniform -> Objects.requireNonNull(find(uniform, PropertyName.root(uniform))).name());
    }
}
