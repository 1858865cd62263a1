package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.PublishedDraft;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A draft as a reviewer reads it, or the version that it has become.
 *
 * @param draft null once it is published
 * @param published null until then
 * @param diff null if one of the documents is no longer kept
 */
record DraftView(@Nullable Draft draft, @Nullable PublishedDraft published, @Nullable DiffView diff,
        ConfigCheck check) {
    /** Each draft takes three calls. */
    private static final int MAX_DRAFTS = 20;

    /** A page takes no further draft once it has so many changed lines, or has compared so many characters. */
    private static final int MAX_LINES = 2000;
    private static final int MAX_CHARACTERS = 2 * 1024 * 1024;

    private static final ConfigCheck FINE = new ConfigCheck(true, List.of());

    /** Reads as many drafts, and then published versions, as fit on a page. */
    static Slice<DraftView> page(ChangeSet set, List<Draft> drafts, int from, Api api) {
        Documents documents = new Documents(set.namespace(), api);
        List<Supplier<DraftView>> all = new ArrayList<>();
        drafts.forEach(draft -> all.add(() -> of(set, draft, documents)));
        set.published().forEach(one -> all
                .add(() -> new DraftView(null, one, documents.change(one.name(), one.version()).orElse(null), FINE)));
        Slice<Supplier<DraftView>> wanted = Slice.of(all, from, MAX_DRAFTS);
        List<DraftView> views = new ArrayList<>();
        int lines = 0;
        int characters = 0;
        while (views.size() < wanted.items().size() && lines < MAX_LINES && characters < MAX_CHARACTERS) {
            views.add(wanted.items().get(views.size()).get());
            DiffView diff = views.getLast().diff;
            if (diff != null) {
                lines += diff.added() + diff.removed();
                characters += diff.before().length() + diff.after().length();
            }
        }
        return new Slice<>(views, wanted.from(), wanted.total());
    }

    private static DraftView of(ChangeSet set, Draft draft, Documents documents) {
        ChangeSetDraft saved = draft.saved();
        String before = documents
                .version(draft.name(), saved.action() == ConfigChangeRequest.Action.UNDELETE ? 0 : saved.baseVersion())
                .orElse(null);
        String after = after(set, saved, documents).orElse(null);
        return before == null || after == null
                ? new DraftView(draft, null, null, FINE)
                : new DraftView(draft, null, DiffView.between(before, after, false),
                        draft.writes() ? check(set, saved, after, documents.api()) : FINE);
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
