package dev.roster.console.changes;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A draft beside its item as it is now.
 *
 * @param present null if there is no such item
 */
record Draft(ChangeSetDraft saved, @Nullable AdoptionSummary present) {
    private static final int ITEMS_A_CALL = 1000;

    /** The drafts of a change set, those first that keep it from being published. */
    static List<Draft> of(ChangeSet set, Api api) {
        if (set.drafts().isEmpty()) {
            return List.of();
        }
        // Drafts are ordered by name: what the first and the last begin with, all do.
        String first = set.drafts().getFirst().name();
        int differ = Arrays.mismatch(first.toCharArray(), set.drafts().getLast().name().toCharArray());
        ApiCall call = ApiCall.get("/namespaces/{namespace}/config-adoption", set.namespace()).query("order", "name")
                .query("contains", differ < 0 ? first : first.substring(0, differ)).query("limit", ITEMS_A_CALL);
        Set<String> names = set.drafts().stream().map(ChangeSetDraft::name).collect(Collectors.toSet());
        Map<String, AdoptionSummary> items = new HashMap<>();
        List<AdoptionSummary> page;
        int offset = 0;
        do {
            page = api.ask(call.query("offset", offset), AdoptionOverview.class).items();
            page.stream().filter(item -> names.contains(item.name())).forEach(item -> items.put(item.name(), item));
            offset += ITEMS_A_CALL;
        } while (page.size() == ITEMS_A_CALL && items.size() < names.size());
        return set.drafts().stream().map(saved -> new Draft(saved, items.get(saved.name())))
                .sorted(Comparator.comparing(draft -> !draft.blocked())).toList();
    }

    public String name() {
        return saved.name();
    }

    /** Whether the item is no longer as the author of the draft has seen it. */
    public boolean stale() {
        if (saved.action() == ConfigChangeRequest.Action.UNDELETE) {
            return present != null;
        }
        return saved.baseVersion() != (present == null ? 0 : present.version());
    }

    /** The version of a gray release that is in the way, null if none is. */
    public @Nullable Long gray() {
        return present == null ? null : present.grayVersion();
    }

    public boolean blocked() {
        return stale() || gray() != null;
    }

    public int clients() {
        return present == null ? 0 : present.clients();
    }

    /** Whether it has a document of its own. */
    public boolean writes() {
        return saved.action() == ConfigChangeRequest.Action.PUBLISH;
    }

    /** Where it is saved anew, below the namespace; null if somebody has done meanwhile what it would do. */
    public @Nullable String editor(long set) {
        return switch (saved.action()) {
            case PUBLISH -> "/editor?item=" + name() + "&set=" + set;
            case ROLL_BACK -> "/configs/" + name() + "/rollback?to=" + saved.toVersion() + "&set=" + set;
            case DELETE -> present == null ? null : "/configs/" + name() + "/delete?set=" + set;
            case UNDELETE -> present != null ? null : "/configs/" + name() + "/undelete?set=" + set;
        };
    }
}
