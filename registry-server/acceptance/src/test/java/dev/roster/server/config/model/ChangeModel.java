package dev.roster.server.config.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.security.Caller;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What users have done, kept apart from the server, and the invariants that follow from it. */
final class ChangeModel {

    static final List<String> ITEMS = List.of("orders", "orders-eu", "orders-notes", "roster.flags.orders",
            "roster.routing.orders");

    private static final Pattern PASSWORD = Pattern.compile("pw-[0-9]+-x");
    private static final Pattern GRAY_TEXT = Pattern.compile("gray-[0-9]+-x");

    private final ConfigCenter center;

    /** What each version has ever stood for, also before a restore. */
    private final Map<String, String> tags = new HashMap<>();
    private final Set<String> revealed = new HashSet<>();
    private final Set<Act> authors = new HashSet<>();
    private final Set<Act> approvals = new HashSet<>();
    private State state = new State();

    /** The part of the model that a restore takes back. */
    static final class State {
        private final Map<ItemKey, Long> lastSeen = new HashMap<>();

        /** The last two versions that were current, the newer first. */
        private final Map<ItemKey, List<Long>> currents = new HashMap<>();

        /** The staged texts that a user has promoted or rolled back to. They may then travel to other items and namespaces. */
        private final Set<String> chosen = new HashSet<>();

        State copy() {
            State copy = new State();
            copy.lastSeen.putAll(lastSeen);
            copy.currents.putAll(currents);
            copy.chosen.addAll(chosen);

            return copy;
        }
    }

    private record Act(ChangeSetKey set, String user) {}

    ChangeModel(ConfigCenter center) {
        this.center = center;
    }

    State save() {
        return state.copy();
    }

    void restore(State saved) {
        Set<String> chosen = state.chosen;
        state = saved.copy();
        // Drafts stay, with the texts that they have copied.
        for (NamespaceName namespace : ConfigCenter.NAMESPACES) {
            center.sets.pending(ConfigCenter.ADMIN, namespace).forEach(set -> set.drafts().forEach(draft -> chosen
                    .stream()
                    .filter(String.valueOf(
                            center.sets.getDraft(ConfigCenter.ADMIN, set.key(), draft.item()).content())::contains)
                    .forEach(state.chosen::add)));
        }
    }

    void reveal(String password) {
        revealed.add(password);
    }

    /** Notes that a user has asked for a staged text by its version. */
    void choose(Release version) {
        GRAY_TEXT.matcher(version.content()).results().forEach(text -> state.chosen.add(text.group()));
    }

    void wrote(ChangeSetKey set, Caller user) {
        authors.add(new Act(set, user.name()));
        approvals.removeIf(approval -> approval.set.equals(set));
    }

    void approved(ChangeSetKey set, Caller user) {
        approvals.add(new Act(set, user.name()));
    }

    void deleted(Caller user) {
        approvals.removeIf(approval -> approval.user.equals(user.name()));
    }

    /** @param overwrote whether the step was asked to delete history */
    void check(boolean overwrote) {
        ConfigView view = center.view();
        for (NamespaceName namespace : ConfigCenter.NAMESPACES) {
            ITEMS.forEach(name -> check(view, new ItemKey(namespace, new ItemName(name)), overwrote));
            for (ChangeSet set : center.sets.pending(ConfigCenter.ADMIN, namespace)) {
                set.drafts().forEach(draft -> requireNoPlainSecret(
                        Objects.requireNonNullElse(
                                center.sets.getDraft(ConfigCenter.ADMIN, set.key(), draft.item()).content(), "")));
            }
        }
    }

    private void check(ConfigView view, ItemKey item, boolean overwrote) {
        long seen = state.lastSeen.getOrDefault(item, 0L);
        for (ReleaseEntry entry : view.history(item, Long.MAX_VALUE, 3).versions().reversed()) {
            if (entry.version() > seen) {
                state.lastSeen.put(item, entry.version());
                take(view, item, entry, overwrote);
            }
        }
        List<Long> currents = state.currents.getOrDefault(item, List.of());
        for (long version : view.findRelease(item).isPresent() ? currents : currents.stream().limit(1).toList()) {
            assertThat(view.findVersion(item, version)).as("the way back: version %d of %s", version, item).isPresent();
            requireOneContent(item, version, center.plain(view.getRelease(item, version)));
        }
        view.findRelease(item)
                .ifPresent(current -> assertThat(GRAY_TEXT.matcher(current.content()).results().map(MatchResult::group))
                        .as("text that no user has chosen in %s", item).allMatch(state.chosen::contains));
    }

    private void take(ConfigView view, ItemKey item, ReleaseEntry entry, boolean overwrote) {
        Release release = view.findVersion(item, entry.version()).orElse(null);
        // A restore keeps the text of a stopped release, whose review was checked when it began.
        boolean isNew = !tags.containsKey(item + " " + entry.version());
        requireOneContent(item, entry.version(), release == null ? "(deleted)" : center.plain(release));
        if (isNew && item.namespace().equals(ConfigCenter.PROD)) {
            requireReviewed(item, entry);
        }
        if (release == null) {
            return;
        }
        requireNoPlainSecret(release.content());
        if (entry.action() == ReleaseEntry.Action.STAGED) {
            return;
        }
        if (entry.action() == ReleaseEntry.Action.PROMOTED) {
            choose(release);
        }
        state.currents.put(item, Stream.concat(Stream.of(entry.version()),
                state.currents.getOrDefault(item, List.of()).stream().limit(overwrote ? 0 : 1)).toList());
    }

    private void requireOneContent(ItemKey item, long version, String content) {
        assertThat(tags.computeIfAbsent(item + " " + version, _ -> content)).as("the ETag %d of %s", version, item)
                .isEqualTo(content);
    }

    private void requireNoPlainSecret(String stored) {
        assertThat(PASSWORD.matcher(stored).results().map(MatchResult::group)).as("secrets in plain text")
                .allMatch(revealed::contains);
    }

    private void requireReviewed(ItemKey item, ReleaseEntry entry) {
        // Only a restore publishes as Roster itself here, to keep a flag disabled.
        if (entry.action() == ReleaseEntry.Action.PROMOTED || entry.publishedBy().equals(ReleaseEntry.AUTOMATIC)
                || center.emergencies.between(ConfigCenter.ADMIN, item, entry.version(), entry.version()).stream()
                        .anyMatch(one -> List.of(ConfigCenter.ADMIN.name(), ConfigCenter.ON_CALL.name())
                                .contains(one.emergency().by()))) {
            return;
        }
        List<ChangeSet> from = center.sets.list(ConfigCenter.ADMIN, item.namespace(),
                set -> set.published().contains(new ChangeSet.PublishedDraft(item.name(), entry.version())), 1, null)
                .sets();
        assertThat(from).as("the change set of version %d of %s", entry.version(), item).hasSize(1);
        assertThat(approvals).as("a second person for %s", from.getFirst())
                .anyMatch(approval -> approval.set.equals(from.getFirst().key()) && !authors.contains(approval));
    }
}
