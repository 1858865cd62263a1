package dev.roster.server.config.changeset;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes of items that belong together, from the first draft to their publication.
 *
 * @param key which change set
 * @param number 1 when it is made, one more for each change of it
 * @param about what its author says of it
 * @param status how far it is
 * @param author who made it
 * @param createdAt when it was made
 * @param updatedBy who changed it last
 * @param updatedAt when that was
 * @param drafts what is to be published, ordered by item, without documents
 * @param verdicts what reviewers say of it as it is, the latest of each, in the order of time
 * @param schedule when it is published by itself, null unless its status is {@code SCHEDULED} or {@code IN_REVIEW}; in review it
 *     is not due yet, whatever the time
 * @param failure why it could not be published when it was due, null if that did not happen since it was changed
 * @param published what was published of it
 */
public record ChangeSet(ChangeSetKey key, long number, About about, Status status, String author, Instant createdAt,
        String updatedBy, Instant updatedAt, List<DraftEntry> drafts, List<Verdict> verdicts,
        @Nullable Schedule schedule, @Nullable String failure, List<PublishedDraft> published) {

    public ChangeSet {
        drafts = List.copyOf(drafts);
        verdicts = List.copyOf(verdicts);
        published = List.copyOf(published);
    }

    /** How far a change set is. The names are part of stored records: add, never rename. */
    public enum Status {
        /** Drafts are being written. */
        OPEN,
        /** Waits for reviewers; its drafts cannot be changed. */
        IN_REVIEW,
        /** Enough reviewers agree. */
        APPROVED,
        /** A reviewer does not agree. */
        REJECTED,
        /** Is published by itself at a time. */
        SCHEDULED,
        /** All of it is published. */
        PUBLISHED,
        /** Is not going to be published. */
        ABANDONED;

        /** Tells whether nothing can follow. */
        public boolean isFinal() {
            return this == PUBLISHED || this == ABANDONED;
        }
    }

    /**
     * What a reviewer says.
     *
     * @param reviewer name of the user
     * @param approved whether they agree
     * @param comment why, null if not said
     * @param at when
     */
    public record Verdict(String reviewer, boolean approved, @Nullable String comment, Instant at) {}

    /**
     * When a change set is published by itself.
     *
     * @param at the time, in whole seconds
     * @param by name of the user who said so, in whose name it is published
     */
    public record Schedule(Instant at, String by) {}

    /**
     * What came of a draft.
     *
     * @param item name of the item
     * @param version the version that was made
     */
    public record PublishedDraft(ItemName item, long version) {}

    /** Returns the draft of an item. */
    public Optional<DraftEntry> find(ItemName item) {
        return drafts.stream().filter(draft -> draft.item().equals(item)).findFirst();
    }

    /** Returns the items that it is to change, and those that it has changed. */
    public List<ItemName> items() {
        return Stream.concat(drafts.stream().map(DraftEntry::item), published.stream().map(PublishedDraft::item))
                .distinct().toList();
    }

    /** Returns the names of all who had a part in what is to be published. */
    Set<String> writers() {
        Set<String> writers = new HashSet<>();
        writers.add(author);
        drafts.forEach(draft -> writers.add(draft.savedBy()));
        return writers;
    }

    /** Counts who approves of it, leaving out those who wrote it unless that is allowed. */
    long approvals(boolean ownApproval) {
        Set<String> writers = ownApproval ? Set.of() : writers();
        return verdicts.stream().filter(verdict -> verdict.approved() && !writers.contains(verdict.reviewer())).count();
    }

    /** Returns a copy with another status and no schedule, changed by somebody. */
    ChangeSet with(Status next, String by, Instant now) {
        return new ChangeSet(key, number + 1, about, next, author, createdAt, by, now, drafts, verdicts, null, null,
                published);
    }

    ChangeSet withDrafts(List<DraftEntry> next) {
        return new ChangeSet(key, number, about, status, author, createdAt, updatedBy, updatedAt, next, verdicts,
                schedule, failure, published);
    }

    ChangeSet withVerdicts(List<Verdict> next) {
        return new ChangeSet(key, number, about, status, author, createdAt, updatedBy, updatedAt, drafts, next,
                schedule, failure, published);
    }

    ChangeSet withSchedule(@Nullable Schedule next) {
        return new ChangeSet(key, number, about, status, author, createdAt, updatedBy, updatedAt, drafts, verdicts,
                next,
                failure, published);
    }

    ChangeSet withFailure(String next) {
        return new ChangeSet(key, number, about, status, author, createdAt, updatedBy, updatedAt, drafts, verdicts,
                schedule, next, published);
    }

    ChangeSet withPublished(List<PublishedDraft> next) {
        return new ChangeSet(key, number, about, status, author, createdAt, updatedBy, updatedAt, drafts, verdicts,
                schedule, failure, next);
    }

    /**
     * What the author of a change set says of it.
     *
     * @param title 1 to {@value #MAX_TITLE} characters
     * @param description to {@value #MAX_DESCRIPTION} characters, null if there is none
     */
    public record About(String title, @Nullable String description) {

        /** Longest title, in characters. */
        public static final int MAX_TITLE = 200;

        /** Longest description, in characters. */
        public static final int MAX_DESCRIPTION = 4000;

        /** Refuses texts that are too long with {@link InvalidArgumentException}. */
        public About {
            if (title.isBlank() || title.length() > MAX_TITLE || !isUnicode(title)) {
                throw new InvalidArgumentException("title", title, "1 to " + MAX_TITLE + " characters");
            }
            if (description != null && (description.length() > MAX_DESCRIPTION || !isUnicode(description))) {
                throw new InvalidArgumentException("description", description,
                        "at most " + MAX_DESCRIPTION + " characters");
            }
        }

        private static boolean isUnicode(String text) {
            return StandardCharsets.UTF_8.newEncoder().canEncode(text);
        }
    }

    /**
     * What is to become of an item, without the document.
     *
     * @param item name of the item
     * @param action what is to be done
     * @param baseVersion the version that the author has seen, 0 if there was none; of {@code UNDELETE} the deletion
     * @param format how the document is written, null unless one is published
     * @param toVersion the version that is wanted, null unless this is a rollback
     * @param comment why, null if not said
     * @param weight what it takes of {@link dev.roster.server.config.ChangePlan#MAX_CONTENT_BYTES}, in bytes
     * @param savedBy who saved it last
     * @param savedAt when that was
     */
    public record DraftEntry(ItemName item, Action action, long baseVersion, @Nullable DocumentFormat format,
            @Nullable Long toVersion, @Nullable String comment, int weight, String savedBy, Instant savedAt) {

        /** What is to be done. The names are part of stored records: add, never rename. */
        public enum Action {
            PUBLISH, ROLL_BACK, DELETE, UNDELETE
        }
    }
}
