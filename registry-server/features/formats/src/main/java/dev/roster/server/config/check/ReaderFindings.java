package dev.roster.server.config.check;

import dev.roster.server.config.check.CheckFinding.Kind;
import dev.roster.server.config.check.ItemReaders.Leftover;
import dev.roster.server.config.format.DocumentProperty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges what the readers of an item find in one document. A wrong value concerns each reader that declares the type;
 * a property is unused only if no reader uses it. None of these findings prevents publishing. For one use.
 */
final class ReaderFindings {
    private static final int MAX_NAMED = 3;

    private final List<NamedProperty> document;
    private final Map<Place, Usage> usages = new LinkedHashMap<>();
    private final List<String> applications = new ArrayList<>();

    /** Aliases in YAML give several properties the same position. */
    private record Place(int line, int column, String path) {}

    /** What the readers so far make of one property. */
    private static final class Usage {
        final NamedProperty property;
        final @Nullable Leftover leftover;

        /** With the applications that have found each. */
        final Map<CheckFinding, List<String>> findings = new LinkedHashMap<>();
        @Nullable
        CheckFinding unknown;
        boolean used;
        boolean mayBeUsed;
        boolean mayHaveClient;

        Usage(NamedProperty property, @Nullable Leftover leftover) {
            this.property = property;
            this.leftover = leftover;
        }
    }

    ReaderFindings(List<NamedProperty> document, ItemReaders readers) {
        this.document = document;
        for (NamedProperty named : document) {
            DocumentProperty one = named.property();
            usages.put(new Place(one.line(), one.column(), one.path()),
                    new Usage(named, readers.leftovers().apply(one.path()).orElse(null)));
        }
    }

    boolean hasLeftovers() {
        return usages.values().stream().anyMatch(usage -> usage.leftover != null);
    }

    /**
     * Adds a reader.
     *
     * @param referenced the names in the placeholders of the documents that it loads
     * @param readers how many will be added in all
     */
    void add(String application, KnownProperties known, ReadNames referenced, int readers) {
        applications.add(application);
        Map<Usage, Kind> absent = new HashMap<>();
        for (CheckFinding finding : known.check(document, referenced, readers)) {
            Usage usage = Objects
                    .requireNonNull(usages.get(new Place(finding.line(), finding.column(), finding.path())));
            if (finding.kind() == Kind.UNKNOWN || finding.kind() == Kind.REMOVED) {
                absent.put(usage, finding.kind());
            }
            if (finding.kind() != Kind.UNKNOWN) {
                usage.findings.computeIfAbsent(withoutRejection(finding), _ -> new ArrayList<>()).add(application);
            } else if (usage.unknown == null || usage.unknown.replacement() == null) {
                usage.unknown = finding;
            }
        }
        IdentityHashMap<Predicate<String>, Boolean> clients = new IdentityHashMap<>();
        for (Usage usage : usages.values()) {
            boolean knows = known.knows(usage.property, referenced);
            usage.used |= knows && !absent.containsKey(usage);
            usage.mayBeUsed |= absent.get(usage) != Kind.UNKNOWN && (knows || !known.isComplete());
            Leftover leftover = usage.leftover;
            if (leftover != null) {
                usage.mayHaveClient |= !known.isComplete() || known.refersTo(usage.property, referenced)
                        || clients.computeIfAbsent(leftover.showsClient(), known::declares);
            }
        }
    }

    private static CheckFinding withoutRejection(CheckFinding one) {
        return new CheckFinding(one.kind(), one.line(), one.column(), one.path(), one.problem(), one.expected(),
                one.replacement(), false);
    }

    /**
     * Returns the findings in document order.
     *
     * @param areAll whether the item has no other readers; asked at most once, and only if that matters
     */
    List<CheckFinding> findings(BooleanSupplier areAll) {
        List<CheckFinding> findings = new ArrayList<>();
        List<CheckFinding> ifAreAll = new ArrayList<>();
        for (Usage usage : usages.values()) {
            usage.findings.forEach((finding, readers) -> {
                if (finding.kind() != Kind.REMOVED || !usage.used) {
                    findings.add(new CheckFinding(finding.kind(), finding.line(), finding.column(), finding.path(),
                            finding.problem() + " in " + named(readers), finding.expected(), finding.replacement(),
                            false, readers, null));
                }
            });
            Leftover leftover = usage.leftover;
            if (leftover != null && !usage.mayHaveClient) {
                ifAreAll.add(absence(Kind.LEFTOVER, usage,
                        "is left over from " + leftover.client() + ", whose client is not in " + named(applications),
                        leftover.replacement(), null, leftover.client()));
            } else if (!usage.mayBeUsed && (leftover == null || usage.unknown != null)) {
                String near = usage.unknown == null ? null : usage.unknown.replacement();
                ifAreAll.add(absence(usage.unknown == null ? Kind.UNUSED : Kind.UNKNOWN, usage,
                        "is not known to be used by " + named(applications),
                        near == null ? "a property of one of the readers" : "perhaps " + near, near, null));
            }
        }
        if (!ifAreAll.isEmpty() && !applications.isEmpty() && areAll.getAsBoolean()) {
            findings.addAll(ifAreAll);
        }
        findings.sort(Comparator.comparingInt(CheckFinding::line).thenComparingInt(CheckFinding::column));
        return findings;
    }

    private CheckFinding absence(Kind kind, Usage usage, String problem, String expected, @Nullable String replacement,
            @Nullable String formerClient) {
        DocumentProperty property = usage.property.property();
        return new CheckFinding(kind, property.line(), property.column(), property.path(),
                property.path() + " " + problem, expected, replacement, false, applications, formerClient);
    }

    private static String named(List<String> applications) {
        return applications.size() <= MAX_NAMED
                ? String.join(", ", applications)
                : String.join(", ", applications.subList(0, MAX_NAMED)) + " and " + (applications.size() - MAX_NAMED)
                        + " more";
    }
}
