package dev.roster.cli.publish;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetActionRequest;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ChangeSetRequest;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The requests that create and advance change sets. */
public final class ChangeSets {
    private static final int MAX_TITLE = 100;

    private ChangeSets() {}

    /**
     * Creates a change set, unless a draft is rejected.
     *
     * @param title null for the names of the items
     */
    public static ChangeSet propose(NamespaceApi api, @Nullable String title, List<ConfigChangeRequest> changes) {
        String line = Objects.toString(title, "").lines().filter(text -> !text.isBlank()).findFirst()
                .orElse("Change " + changes.stream().map(ConfigChangeRequest::name).collect(Collectors.joining(", ")));
        return api.ask(api.withText(api.post("/change-sets")).body(new ChangeSetRequest(
                line.codePoints().limit(MAX_TITLE).mapToObj(Character::toString).collect(Collectors.joining()), null,
                changes)), ChangeSet.class);
    }

    /**
     * Requests the review of some changes, unless a change set already makes them, and returns the id of the change set.
     *
     * @param gray whether only a gray release may publish it
     */
    static long submit(NamespaceApi api, @Nullable String title, List<ConfigChangeRequest> changes, boolean gray) {
        return findSame(api, changes, draft -> true)
                .filter(id -> !gray
                        || Boolean.TRUE.equals(api.ask(api.get("/change-sets/{id}", id), ChangeSet.class).gray()))
                .orElseGet(() -> {
                    ChangeSet set = propose(api, title, changes);
                    return api.ask(api.post("/change-sets/{id}/actions", set.id()).replacing(set.number())
                            .body(new ChangeSetActionRequest(ChangeSetActionRequest.Action.REQUEST_REVIEW, null, null,
                                    null, null, gray ? true : null)),
                            ChangeSet.class).id();
                });
    }

    /**
     * Applies an action.
     *
     * @param number that of the change set as the caller has seen it
     */
    public static ChangeSet act(NamespaceApi api, long id, long number, ChangeSetActionRequest.Action action,
            @Nullable String comment) {
        return api.ask(action(api, id, number, action, comment), ChangeSet.class);
    }

    /** Returns the request for {@link #act}. */
    public static ApiCall action(NamespaceApi api, long id, long number, ChangeSetActionRequest.Action action,
            @Nullable String comment) {
        return api.post("/change-sets/{id}/actions", id).replacing(number)
                .body(new ChangeSetActionRequest(action, comment, null, null, null));
    }

    /** Returns a draft with its secrets encrypted. */
    public static ChangeSetDraft draft(NamespaceApi api, long id, String item) {
        return api.ask(draftCall(api, id, item),
                ChangeSetDraft.class);
    }

    /**
     * Returns a change set in review or approved that makes exactly these changes, as after a job's first run.
     *
     * @param accepted a further condition for each of its drafts
     */
    public static Optional<Long> findSame(NamespaceApi api, List<ConfigChangeRequest> changes,
            Predicate<ChangeSetDraft> accepted) {
        List<String> items = changes.stream().map(one -> Objects.requireNonNull(one.name())).toList();
        return api
                .list(api.get("/change-sets").query("pending", true).query("item", items.get(0)),
                        ChangeSetSummary.class, NamespaceApi.PAGE)
                .stream()
                .filter(set -> set.drafts() == items.size()
                        && (set.status() == ChangeSet.Status.IN_REVIEW || set.status() == ChangeSet.Status.APPROVED))
                .map(ChangeSetSummary::id)
                .filter(id -> !api.map(changes, (batch, change) -> batch
                        .find(draftCall(batch, id, Objects.requireNonNull(change.name())), ChangeSetDraft.class)
                        .filter(draft -> draft.action() == change.action()
                                && Objects.equals(draft.baseVersion(), change.expectedVersion())
                                && Objects.equals(draft.toVersion(), change.toVersion())
                                && (change.content() == null || change.content().equals(draft.content())))
                        .filter(accepted).isPresent()).contains(false))
                .findFirst();
    }

    private static ApiCall draftCall(NamespaceApi api, long id, String item) {
        return api.get("/change-sets/{id}/drafts/{item}", id, item).query("secrets", "cipher");
    }
}
