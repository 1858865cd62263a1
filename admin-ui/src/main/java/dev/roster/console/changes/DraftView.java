package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A draft as a reviewer reads it.
 *
 * @param diff null if one of the documents is no longer kept
 */
record DraftView(Draft draft, @Nullable DiffView diff, ConfigCheck check) {
    /** Each draft takes three calls. */
    private static final int MAX_DRAFTS = 20;

    /** A page takes no further draft once it has so many changed lines, or has compared so many characters. */
    private static final int MAX_LINES = 2000;
    private static final int MAX_CHARACTERS = 2 * 1024 * 1024;

    private static final ConfigCheck FINE = new ConfigCheck(true, List.of());

    /** Reads as many drafts as fit on a page. */
    static Slice<DraftView> page(ChangeSet set, List<Draft> drafts, int from, Api api) {
        Documents documents = new Documents(set.namespace(), api);
        Slice<Draft> wanted = Slice.of(drafts, from, MAX_DRAFTS);
        List<DraftView> views = new ArrayList<>();
        int lines = 0;
        int characters = 0;
        for (Draft draft : wanted.items()) {
            String before = draft.saved().action() == ConfigChangeRequest.Action.UNDELETE
                    ? ""
                    : documents.version(draft.name(), draft.saved().baseVersion()).orElse(null);
            String after = after(set, draft.saved(), documents).orElse(null);
            if (before == null || after == null) {
                views.add(new DraftView(draft, null, FINE));
                continue;
            }
            DiffView diff = DiffView.between(before, after, false);
            views.add(new DraftView(draft, diff, draft.writes() ? check(set, draft.saved(), after, api) : FINE));
            lines += diff.added() + diff.removed();
            characters += before.length() + after.length();
            if (lines >= MAX_LINES || characters >= MAX_CHARACTERS) {
                break;
            }
        }
        return new Slice<>(views, wanted.from(), wanted.total());
    }

    /** Covers the drafts of all pages, since they are published together. */
    static Impact impact(ChangeSet set, List<Draft> drafts, Api api) {
        Documents documents = new Documents(set.namespace(), api);
        return Impact.of(api, set.namespace(), drafts.stream()
                .filter(draft -> draft.present() == null || draft.clients() > 0)
                .sorted(Comparator.comparing(draft -> draft.present() == null)).map(Draft::saved)
                .filter(saved -> saved.action() != ConfigChangeRequest.Action.DELETE)
                .map(saved -> new Impact.Document(saved.name(), saved.format(), () -> after(set, saved, documents)))
                .toList());
    }

    public boolean hasFindings() {
        return !check.findings().isEmpty() || !check.hints().isEmpty() || check.olderWarnings() > 0;
    }

    private static Optional<String> after(ChangeSet set, ChangeSetDraft draft, Documents documents) {
        return switch (draft.action()) {
            case PUBLISH -> documents.draft(set.id(), draft.name());
            case ROLL_BACK -> documents.version(draft.name(), Objects.requireNonNull(draft.toVersion()));
            case DELETE -> Optional.of("");
            case UNDELETE -> documents.liveAt(draft.name(), draft.baseVersion() - 1);
        };
    }

    /** The schema may have changed since the draft was saved. */
    private static ConfigCheck check(ChangeSet set, ChangeSetDraft draft, String content, Api api) {
        return api.find(ApiCall.post("/namespaces/{namespace}/configs/{item}/check", set.namespace(), draft.name())
                .body(new PublishRequest(Objects.requireNonNull(draft.format()), content, null)), ConfigCheck.class,
                "invalid-document").orElse(new ConfigCheck(false, List.of()));
    }
}
