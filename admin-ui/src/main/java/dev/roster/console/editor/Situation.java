package dev.roster.console.editor;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.GitStatus;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PublishRules;
import dev.roster.api.rollout.RolloutSettings;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that decides which ways are open to a change of an item, and whom it reaches.
 *
 * @param name of the item, empty if it has none yet
 * @param current null if the item does not exist
 * @param release the gray release that holds the item, null if none does
 * @param clients those who report that they follow the item
 * @param set the change set whose draft is edited; null if there is none, or it has ended
 * @param pending the other change sets of the namespace that have not ended
 * @param git the repository that the namespace follows, null if there is none
 * @param planned whether the namespace has a default plan
 */
record Situation(String name, @Nullable ConfigItem current, PublishRules rules, @Nullable GrayRelease release,
        ItemClients clients, @Nullable ChangeSet set, List<ChangeSetSummary> pending, @Nullable GitStatus git,
        boolean planned) {
    /** As many as a namespace may have that have not ended. */
    private static final int MAX_SETS = 200;
    private static final int MAX_APPLICATIONS = 5;

    /**
     * A way as a page offers it.
     *
     * @param hint key of the text that says what it does, or why it is closed
     * @param button key of the text of its button
     */
    record Offer(Way way, boolean open, boolean chosen, String hint, String button) {}

    /** @param setId the change set whose draft is edited, 0 for none */
    static Situation of(Item item, long setId) {
        Api api = item.api();
        ConfigItem current = item.name().isEmpty() ? null : item.findCurrent().orElse(null);
        GrayRelease release = null;
        ItemClients clients = item.noClients();
        if (current != null) {
            release = api.list(item.get("/gray-releases"), GrayRelease.class).items().stream()
                    .filter(each -> each.status() == GrayRelease.Status.RUNNING
                            || each.status() == GrayRelease.Status.PAUSED)
                    .findFirst().orElse(null);
            clients = item.findClients().orElse(clients);
        }
        List<ChangeSetSummary> pending = api.list(
                ApiCall.get(Item.SETS, item.namespace()).query("pending", true).query("limit", MAX_SETS),
                ChangeSetSummary.class).items();
        return new Situation(item.name(), current,
                api.ask(ApiCall.get("/namespaces/{namespace}/publish-rules", item.namespace()), PublishRules.class),
                release, clients, pending.stream().anyMatch(each -> each.id() == setId) ? item.getSet(setId) : null,
                pending.stream().filter(each -> each.id() != setId).toList(),
                api.find(ApiCall.get("/namespaces/{namespace}/git", item.namespace()), GitStatus.class,
                        "git-source-not-found").orElse(null),
                !api.ask(ApiCall.get("/namespaces/{namespace}/rollout-policy", item.namespace()), RolloutSettings.class)
                        .defaultSteps().isEmpty());
    }

    /** The current version, 0 if there is none. */
    public long version() {
        return current == null ? 0 : current.version();
    }

    public boolean isRouting() {
        return RoutingRules.serviceOf(name).isPresent();
    }

    String content() {
        return current == null ? "" : current.content();
    }

    public long setId() {
        return set == null ? 0 : set.id();
    }

    /** What the change set has for the item, without its document. */
    public @Nullable ChangeSetDraft draft() {
        return set == null
                ? null
                : set.drafts().stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    }

    public String draftSavedAt() {
        ChangeSetDraft draft = draft();
        return draft == null ? "" : draft.savedAt().toString();
    }

    /** Whether saving would replace a draft that the user has not seen. */
    boolean hasUnseenDraft(NextStep step) {
        return draft() != null && !draftSavedAt().equals(step.seen().lines().findFirst().orElse(""));
    }

    /** Whether saving opens the change set again, which drops its approvals and its time. */
    public boolean reopens() {
        return set != null && set.status() != ChangeSet.Status.OPEN;
    }

    /** The other change sets with a draft of the item. */
    public List<ChangeSetSummary> others() {
        return pending.stream().filter(each -> each.items() != null && each.items().contains(name)).toList();
    }

    /** The change sets that a draft of the item may join. */
    public List<ChangeSetSummary> joinable() {
        return pending.stream().filter(
                each -> each.actions() != null && each.actions().contains("save_draft") && each.items() != null
                        && !each.items().contains(name))
                .toList();
    }

    /** The first few applications that the clients belong to. */
    public String applications() {
        List<String> names = clients.named().stream().map(ItemClient::application).filter(Objects::nonNull).distinct()
                .sorted().toList();
        return String.join(", ", names.stream().limit(MAX_APPLICATIONS).toList())
                + (names.size() > MAX_APPLICATIONS || (!names.isEmpty() && !clients.complete()) ? ", …" : "");
    }

    /** Whether only review stands in the way of publishing at once, which admins may skip. */
    public boolean allowsEmergency() {
        return rules.reviewRequired() && isFree();
    }

    /** Whether neither a gray release nor a change set holds the change back. */
    public boolean isFree() {
        return release == null && set == null;
    }

    /** Whether items are changed only in the repository that the namespace follows. */
    public boolean refusesEdits() {
        return git != null && git.edits() == GitStatus.Edits.REFUSE;
    }

    boolean isOpen(@Nullable Way way, Action action) {
        return way != null && ways(action).contains(way) && obstacle(way) == null;
    }

    /** The ways for a change. The wanted one is chosen if it is open, else the usual one here. */
    List<Offer> offers(@Nullable Way wanted, Action action) {
        Way chosen = isOpen(wanted, action) ? wanted : usual();
        return ways(action).stream().map(way -> {
            String obstacle = obstacle(way);
            boolean afterReview = rules.reviewRequired() && (way == Way.SCHEDULE || way == Way.GRAY);
            String key = "way." + way + (afterReview ? ".reviewed" : "");
            if (planned && obstacle == null && way == Way.PUBLISH && action == Action.PUBLISH && current != null
                    && !isRouting()) {
                return new Offer(way, true, way == chosen, "way.PUBLISH.planned", "way.PUBLISH.planned.button");
            }
            return new Offer(way, obstacle == null, way == chosen,
                    obstacle == null ? key + ".hint" : obstacle,
                    way == Way.PUBLISH ? "way.now." + action : key + ".button");
        }).toList();
    }

    /** A change set is published on its own page, which shows all of its drafts. */
    private List<Way> ways(Action action) {
        return set != null
                ? List.of(Way.REVIEW, Way.DRAFT)
                : Stream.of(Way.values()).filter(way -> way != Way.GRAY || action == Action.PUBLISH).toList();
    }

    Way usual() {
        if (set != null) {
            return reopens() && rules.reviewRequired() ? Way.REVIEW : Way.DRAFT;
        }
        if (rules.reviewRequired()) {
            return Way.REVIEW;
        }
        return release == null ? Way.PUBLISH : Way.DRAFT;
    }

    private @Nullable String obstacle(Way way) {
        if (refusesEdits() || (git != null && way == Way.GRAY)) {
            return "git.closed";
        }
        if (way == Way.PUBLISH && rules.reviewRequired()) {
            return "way.closed.review";
        }
        if (release != null && way != Way.REVIEW && way != Way.DRAFT) {
            return "way.closed.release";
        }
        return way == Way.GRAY && current == null ? "way.closed.new" : null;
    }
}
