package dev.roster.server.config.table;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ConfigView.HistoryPage;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.config.table.PropertyRow.Change;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the versions of an item in which one property changed. Thread-safe; CPU-heavy for large items. */
public final class PropertyHistories {

    /** One call examines versions until either limit is reached. */
    private static final int MAX_VERSIONS = 200;
    private static final int MAX_CHARACTERS = 4 * 1024 * 1024;

    /** What a parsed property counts for, because aliases can make a short text expensive. */
    private static final int CHARACTERS_PER_PROPERTY = 16;

    private final Store store;

    public PropertyHistories(Store store) {
        this.store = store;
    }

    /**
     * A change of the property. The constructor masks secrets.
     *
     * @param change null if the version before is no longer kept or cannot be read
     */
    public record Step(ReleaseEntry version, @Nullable Change change, @Nullable String value,
            @Nullable String previousValue) {
        public Step {
            value = PropertyRow.masked(value);
            previousValue = PropertyRow.masked(previousValue);
        }
    }

    /**
     * Changes, newest first.
     *
     * @param nextBefore where to continue; null at the end
     */
    public record History(List<Step> steps, @Nullable Long nextBefore) {}

    /** The property in one version. If the version could not be read, nothing is known about it. */
    private record State(ReleaseEntry version, boolean known, @Nullable String value, int cost) {}

    /**
     * Returns the changes of a property in any of its spellings. Gray versions count once they are promoted.
     *
     * @param condition the activation condition of its document; empty for none
     * @param before only versions with a lower number
     */
    public History read(Caller caller, ItemKey item, String name, String condition, long before) {
        caller.require(Role.READER, item.place());
        if (name.isEmpty() || name.length() > PropertyEdits.MAX_NAME_CHARACTERS) {
            throw new InvalidArgumentException("name", name,
                    "a property name of 1 to " + PropertyEdits.MAX_NAME_CHARACTERS + " characters");
        }
        if (before < 1) {
            throw new InvalidArgumentException("before", before, "the number of a version, 1 or more");
        }
        ConfigView view = new ConfigView(store.view());
        if (view.findLast(item).isEmpty()) {
            throw new ItemNotFoundException(item);
        }
        HistoryPage page = view.history(item, before, MAX_VERSIONS);
        List<Step> steps = new ArrayList<>();
        State newer = null;
        long cost = 0;
        for (ReleaseEntry version : page.versions()) {
            if (version.action() == ReleaseEntry.Action.STAGED) {
                continue;
            }
            State state = state(view, item, version, name, condition);
            cost += state.cost();
            if (newer != null) {
                compare(state.known(), state.value(), newer, steps);
                if (cost > MAX_CHARACTERS) {
                    return new History(steps, version.version() + 1);
                }
            }
            newer = state;
        }
        if (page.more() && (newer == null || newer.version().version() + 1 < before)) {
            return new History(steps,
                    newer == null ? page.versions().getLast().version() : newer.version().version() + 1);
        }
        if (newer != null) {
            compare(view.isFirst(item, newer.version().version()), null, newer, steps);
        }
        return new History(steps, page.more() ? page.versions().getLast().version() : null);
    }

    private static void compare(boolean known, @Nullable String previous, State state, List<Step> steps) {
        if (state.known() && !Objects.equals(previous, state.value())) {
            Change change = previous == null ? Change.ADDED : state.value() == null ? Change.DELETED : Change.CHANGED;
            steps.add(new Step(state.version(), known ? change : null, state.value(), previous));
        }
    }

    private static State state(ConfigView view, ItemKey item, ReleaseEntry version, String name, String condition) {
        if (version.action() == ReleaseEntry.Action.DELETED) {
            return new State(version, true, null, 0);
        }
        String content = view.getRelease(item, version.version()).content();
        SpringDocuments loaded = SpringDocuments.load(version.format(), content);
        String identity = SpringName.of(name).identity();
        String value = null;
        for (SpringDocument document : loaded.documents()) {
            if (PropertyRow.condition(document).equals(condition)) {
                String written = document.properties().containsKey(name)
                        ? name
                        : document.names().stream().filter(other -> other.identity().equals(identity))
                                .map(SpringName::written).findFirst().orElse(null);
                value = written == null ? value : document.property(written).value();
            }
        }
        int properties = loaded.complete() ? loaded.size() : DocumentProperties.MAX_PROPERTIES;
        return new State(version, loaded.complete() && PropertyEdits.supports(version.format()), value,
                content.length() + CHARACTERS_PER_PROPERTY * properties);
    }
}
