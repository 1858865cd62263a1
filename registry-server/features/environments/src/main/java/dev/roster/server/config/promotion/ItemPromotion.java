package dev.roster.server.config.promotion;

import dev.roster.server.config.CopyGuard;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.BulkEdits;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.promotion.Differences.Obstacle;
import dev.roster.server.config.promotion.Promoted.Change;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Promotes a whole item: the target gets the source's text. Properties that are environment-specific, and those that
 * the {@link CopyGuard} names, keep the state that they have in the target. Not thread-safe.
 */
final class ItemPromotion {
    private static final String OPTION = "includeSecrets (--include-secrets)";

    private final Workspace space;
    private final ItemKey key;
    private final boolean includeSecrets;
    private final @Nullable Release source;
    private final @Nullable Release target;
    private final Marks marks;
    private final List<Change> kept = new ArrayList<>();
    private CopyGuard.Rule guard = CopyGuard.Rule.NONE;

    /** @param includeSecrets whether the caller has selected all secrets and logins */
    ItemPromotion(Workspace space, ItemName item, boolean includeSecrets) {
        this.space = space;
        this.key = space.route.target(item);
        this.includeSecrets = includeSecrets;
        this.source = space.stored(space.route.source(item)).orElse(null);
        this.target = space.stored(key).orElse(null);
        this.marks = new Marks(space.view, space.markedBy(item));
    }

    /** What promoting the item would do. */
    sealed interface Result {
        /** The item is the same on both sides. */
        record Same() implements Result {}

        /** The target's item is deleted. */
        record Deletion() implements Result {}

        /** The target gets this text, in which the source's secrets are still encrypted for the source. */
        record Text(DocumentFormat format, String content, List<Change> kept) implements Result {}

        /** Nothing can be promoted. */
        record Blocked(Obstacle obstacle, @Nullable String problem) implements Result {}
    }

    /** Computes the result; call it once. */
    Result result() {
        space.charge(length(source) + length(target) + marks.characters());
        if (source == null) {
            return target == null ? new Result.Same() : deletion(target);
        }
        DocumentFormat format = source.entry().format();
        if (target != null && target.entry().format() == format && target.content().equals(source.content())) {
            return new Result.Same();
        }
        boolean hasSecrets = CopyGuard.hasInlineSecrets(source.content());
        if (marks.isEmpty() && !hasSecrets && !space.guard.concerns(key)) {
            return new Result.Text(format, source.content(), List.of());
        }
        space.secrets.learn(source);
        Optional.ofNullable(target).ifPresent(space.secrets::learn);
        if (target != null && target.entry().format() == format
                && space.secrets.same(format, source.content(), target.content())) {
            return new Result.Same();
        }
        boolean isEditable = PropertyEdits.supports(format)
                && (target == null || PropertyEdits.supports(target.entry().format()));
        if (!isEditable && !includeSecrets
                && (hasSecrets || (target != null && !CopyGuard.hasSecretsOf(target.content(), source.content())))) {
            return new Result.Blocked(Obstacle.SECRET,
                    "Secrets can be kept only in YAML, JSON and properties. Edit the target's text, or copy the"
                            + " secrets too with " + OPTION);
        }
        try {
            return merged(source, isEditable);
        } catch (PropertyEditException e) {
            return new Result.Blocked(Obstacle.UNSUPPORTED, e.getMessage());
        }
    }

    private static long length(@Nullable Release release) {
        return release == null ? 0 : release.content().length();
    }

    private Result deletion(Release doomed) {
        Result deletion = includeSecrets || !CopyGuard.hasSecrets(doomed.content())
                ? new Result.Deletion()
                : new Result.Blocked(Obstacle.SECRET,
                        "Deleting it would delete its secrets. Delete it in the target, or select them with " + OPTION);
        if (marks.isEmpty()) {
            return deletion;
        }
        return space.settings(doomed).map(documents -> specific(documents).isEmpty()
                ? deletion
                : (Result) new Result.Blocked(Obstacle.ENVIRONMENT_SPECIFIC, null))
                .orElseGet(ItemPromotion::unreadable);
    }

    private Result merged(Release from, boolean isEditable) {
        List<Map<String, Setting>> ours = space.settings(from).orElse(null);
        List<Map<String, Setting>> theirs = target == null ? List.of() : space.settings(target).orElse(null);
        if (ours == null || theirs == null) {
            return unreadable();
        }
        DocumentFormat format = from.entry().format();
        if (!includeSecrets) {
            guard = space.guard.forItem(key, ours.stream().flatMap(document -> document.values().stream()).toList());
        }
        List<Restoration> restorations = restorations(ours, theirs);
        if (!isEditable && !kept.isEmpty()) {
            return new Result.Blocked(Obstacle.UNSUPPORTED, "Cannot keep " + kept.getFirst().name()
                    + ": single properties can be edited only in YAML, JSON and properties; edit the text");
        }
        String content = restorations.isEmpty() || !isEditable ? from.content() : restore(from, restorations);
        boolean isEmpty = target == null && !kept.isEmpty() && PropertyEdits.of(format, content).documents().stream()
                .allMatch(document -> document.names().stream().allMatch(SpringName::isCondition));
        if (isEmpty || (target != null && target.entry().format() == format
                && space.secrets.same(format, content, target.content()))) {
            return kept.isEmpty() ? new Result.Same() : onlyKept();
        }
        return new Result.Text(format, content, List.copyOf(kept));
    }

    private Result onlyKept() {
        List<String> secrets = kept.stream().filter(one -> one.kept() == Obstacle.SECRET).map(Change::name).distinct()
                .toList();
        return secrets.isEmpty()
                ? new Result.Blocked(Obstacle.ENVIRONMENT_SPECIFIC, null)
                : new Result.Blocked(Obstacle.SECRET, "These are copied only if selected by name: "
                        + String.join(", ", secrets.stream().limit(10).toList())
                        + (secrets.size() > 10 ? " and more" : ""));
    }

    /**
     * One setting that gets the target's state back.
     *
     * @param document its document in the source's text
     * @param theirDocument its document in the target's text; negative to delete it
     * @param replaced the setting in the source's text, if it has one
     */
    private record Restoration(Setting setting, int document, int theirDocument, @Nullable Setting replaced) {}

    /** Documents are paired by their activation conditions, and in order among those with the same conditions. */
    private List<Restoration> restorations(List<Map<String, Setting>> ours, List<Map<String, Setting>> theirs) {
        Map<Set<String>, Deque<Integer>> unpaired = new HashMap<>();
        for (int i = 0; i < theirs.size(); i++) {
            unpaired.computeIfAbsent(conditions(theirs.get(i)), _ -> new ArrayDeque<>()).add(i);
        }
        List<Restoration> restorations = new ArrayList<>();
        for (int i = 0; i < ours.size(); i++) {
            Integer pair = unpaired.getOrDefault(conditions(ours.get(i)), new ArrayDeque<>()).poll();
            compare(ours.get(i), i, pair == null ? Map.of() : theirs.get(pair), pair == null ? -1 : pair, restorations);
        }
        int next = ours.size();
        for (int left : unpaired.values().stream().flatMap(Deque::stream).sorted().toList()) {
            Map<String, Setting> document = theirs.get(left);
            if (!specific(List.of(document)).isEmpty()
                    || document.values().stream().anyMatch(setting -> guard.keeps(null, setting))) {
                for (Setting condition : document.values().stream().filter(Setting::isCondition).toList()) {
                    restorations.add(new Restoration(condition, next, left, null));
                }
                compare(Map.of(), next++, document, left, restorations);
            }
        }
        return restorations;
    }

    private void compare(Map<String, Setting> ours, int document, Map<String, Setting> theirs, int theirDocument,
            List<Restoration> restorations) {
        Set<String> identities = new LinkedHashSet<>(ours.keySet());
        identities.addAll(theirs.keySet());
        Set<String> markedSecrets = markedSecrets(ours, theirs);
        for (String identity : identities) {
            Setting our = ours.get(identity);
            Setting their = theirs.get(identity);
            Setting any = Objects.requireNonNullElse(their, our);
            boolean isSecret = our != null && our.hasSecret();
            boolean isSame = space.secrets.same(our, their);
            boolean isSpecific = !marks.covering(our, their).isEmpty()
                    || (Setting.isLogin(identity) && markedSecrets.contains(Setting.parent(identity)));
            Obstacle reason = isSpecific
                    ? Obstacle.ENVIRONMENT_SPECIFIC
                    : guard.keeps(our, their) ? Obstacle.SECRET : null;
            // An equal secret keeps its ciphertext, so that reviewers see no change.
            if (!any.isCondition() && (isSame ? isSecret : reason != null)) {
                restorations.add(new Restoration(any, document, their == null ? -1 : theirDocument, our));
                if (!isSame) {
                    String value = their == null ? null : their.text();
                    kept.add(new Change(any.name(), value, value, reason));
                }
            }
        }
    }

    /** Returns the parents of the target's environment-specific values that are secrets on either side. */
    private Set<String> markedSecrets(Map<String, Setting> ours, Map<String, Setting> theirs) {
        Set<String> parents = new HashSet<>();
        theirs.forEach((identity, their) -> {
            Setting our = ours.get(identity);
            if ((their.hasSecret() || (our != null && our.hasSecret())) && !marks.covering(our, their).isEmpty()) {
                parents.add(Setting.parent(identity));
            }
        });
        return parents;
    }

    /** Deletes last and backwards, because a document without properties gives up its number. */
    private String restore(Release from, List<Restoration> restorations) {
        PropertyEdits text = PropertyEdits.of(from.entry().format(), from.content());
        if (target != null) {
            PropertyEdits theirs = PropertyEdits.of(target.entry().format(), target.content());
            for (var document : byDocument(restorations, true).entrySet()) {
                text = withoutOtherSpellings(text, document.getKey(), document.getValue());
                text = space.edits().copy(text, document.getKey(), document.getValue().stream()
                        .map(one -> new BulkEdits.Source(one.setting(), theirs, one.theirDocument())).toList());
            }
        }
        for (var document : byDocument(restorations, false).reversed().entrySet()) {
            text = space.edits().delete(text, document.getKey(),
                    document.getValue().stream().map(Restoration::setting).toList());
        }
        return text.content();
    }

    /** A secret is encrypted for one spelling of its name, and a copy would take the spelling that it finds. */
    private PropertyEdits withoutOtherSpellings(PropertyEdits text, int document, List<Restoration> restorations) {
        List<Setting> others = restorations.stream().filter(one -> one.setting().hasSecret())
                .flatMap(one -> Stream.ofNullable(one.replaced())
                        .filter(replaced -> !replaced.name().equals(one.setting().name())))
                .toList();
        if (others.isEmpty()) {
            return text;
        }
        PropertyEdits result = space.edits().delete(text, document, others);
        int count = text.documents().size();
        return result.documents().size() == count || document == count - 1 ? result : text;
    }

    private static SortedMap<Integer, List<Restoration>> byDocument(List<Restoration> restorations, boolean copied) {
        return restorations.stream().filter(one -> (one.theirDocument() >= 0) == copied)
                .collect(Collectors.groupingBy(Restoration::document, TreeMap::new, Collectors.toList()));
    }

    private List<Setting> specific(List<Map<String, Setting>> documents) {
        return documents.stream().flatMap(document -> document.values().stream())
                .filter(setting -> !setting.isCondition() && !marks.covering(setting, null).isEmpty()).toList();
    }

    static Set<String> conditions(Map<String, Setting> document) {
        return document.entrySet().stream().filter(entry -> entry.getValue().isCondition())
                .map(entry -> entry.getKey() + "=" + entry.getValue().text()).collect(Collectors.toSet());
    }

    private static Result unreadable() {
        return new Result.Blocked(Obstacle.UNSUPPORTED,
                "Its properties cannot be read, so those that must stay cannot be found; edit the text");
    }
}
