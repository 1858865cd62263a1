package dev.roster.server.config.table;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.table.PropertyRow.Change;
import dev.roster.server.security.Caller;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the properties of an item, and applies edits to a copy of its text. Thread-safe; CPU-heavy for large items. */
public final class PropertyTables {
    private static final int MAX_ROWS = 1000;
    /** Limit (Configuration): Property edits in a request. */
    private static final int MAX_EDITS = 100;
    private static final int MAX_CHANGES = 100;
    private static final int MAX_FILTER_CHARACTERS = 200;

    private final ConfigReleases releases;

    public PropertyTables(ConfigReleases releases) {
        this.releases = releases;
    }

    /**
     * Selects a page.
     *
     * @param version the base version; null for the current one
     * @param filter text that a name, value or comment must contain, ignoring case
     * @param offset rows to skip; beyond the end it selects the last page
     */
    public record Query(@Nullable Long version, String filter, int offset, int limit) {
        public Query {
            if (version != null && version < 1) {
                throw new InvalidArgumentException("version", version, "the number of a version, 1 or more");
            }
            if (filter.length() > MAX_FILTER_CHARACTERS) {
                throw new InvalidArgumentException("q", filter, "at most " + MAX_FILTER_CHARACTERS + " characters");
            }
            InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
            InvalidArgumentException.checkRange("limit", limit, 1, MAX_ROWS);
        }
    }

    /**
     * Unpublished work on an item.
     *
     * @param format null for that of the base version
     * @param content null for that of the base version; with a content, the item need not exist
     */
    public record Work(@Nullable DocumentFormat format, @Nullable String content,
            List<UnaryOperator<PropertyEdits>> edits) {
        public static final Work NONE = new Work(null, null, List.of());

        public Work {
            if (edits.size() > MAX_EDITS) {
                throw new InvalidArgumentException("edits", edits.size() + " edits", "at most " + MAX_EDITS);
            }
            checkSize("content", Objects.requireNonNullElse(content, ""));
        }
    }

    /**
     * A page of properties.
     *
     * @param currentVersion 0 if the item is deleted
     * @param conditions the activation condition of each document
     * @param changes the first properties that differ from the base version
     * @param content the edited text, in which stored secrets are encrypted
     */
    public record Table(long version, long currentVersion, DocumentFormat format, List<String> conditions, int total,
            int matching, int offset, List<PropertyRow> rows, int changeCount, List<PropertyRow> changes,
            String content) {}

    /** Rejects a text that could not be published. It may contain secrets, so the error does not quote it. */
    public static void checkSize(String field, String text) {
        if (text.length() > Publication.MAX_CONTENT_BYTES
                || text.getBytes(StandardCharsets.UTF_8).length > Publication.MAX_CONTENT_BYTES) {
            throw new InvalidArgumentException(field, null,
                    "at most " + Publication.MAX_CONTENT_BYTES + " bytes of UTF-8 in the whole item");
        }
    }

    /**
     * Returns a page of an item's properties after some work on it.
     *
     * @throws dev.roster.server.config.edit.PropertyEditException if the text cannot be read, or an edit is rejected
     */
    public Table read(Caller caller, ItemKey item, Query query, Work work) {
        long current = releases.findRelease(caller, item).map(one -> one.entry().version()).orElse(0L);
        Release release = query.version() != null
                ? releases.getVersion(caller, item, query.version())
                : current == 0 && work.content() != null ? null : releases.getRelease(caller, item);
        DocumentFormat stored = release == null ? DocumentFormat.YAML : release.entry().format();
        DocumentFormat format = Objects.requireNonNullElse(work.format(), stored);
        PropertyEdits base = PropertyEdits.of(stored, release == null ? "" : release.content());
        String content = Objects.requireNonNullElse(work.content(), base.content());
        PropertyEdits edited = format == stored && content.equals(base.content())
                ? base
                : PropertyEdits.of(format, Publication.withoutMark(content));
        for (UnaryOperator<PropertyEdits> edit : work.edits()) {
            edited = edit.apply(edited);
            checkSize("edits", edited.content());
        }
        List<PropertyRow> rows = rows(base, edited);
        List<PropertyRow> changes = rows.stream().filter(row -> row.change() != null).toList();
        List<PropertyRow> present = rows.stream().filter(row -> row.change() != Change.DELETED).toList();
        String filter = query.filter().strip().toLowerCase(Locale.ROOT);
        List<PropertyRow> matching = present.stream().filter(row -> Stream.of(row.name(), row.value(), row.comment())
                .anyMatch(text -> text != null && text.toLowerCase(Locale.ROOT).contains(filter))).toList();
        int offset = query.offset() < matching.size()
                ? query.offset()
                : Math.max(0, matching.size() - 1) / query.limit() * query.limit();
        return new Table(release == null ? 0 : release.entry().version(), current, format,
                edited.documents().stream().map(PropertyRow::condition).toList(), present.size(), matching.size(),
                offset,
                matching.stream().skip(offset).limit(query.limit()).toList(), changes.size(),
                changes.stream().limit(MAX_CHANGES).toList(), edited.content());
    }

    /** Returns the properties of the edited text, followed by the deleted ones. */
    private static List<PropertyRow> rows(PropertyEdits base, PropertyEdits edited) {
        int[] origins = origins(base.documents(), edited.documents());
        Map<Integer, Integer> successors = new HashMap<>();
        List<PropertyRow> rows = new ArrayList<>();
        for (int i = 0; i < origins.length; i++) {
            successors.put(origins[i], i);
            for (DocumentProperty property : edited.documents().get(i).properties().values()) {
                String name = property.path();
                String comment = edited.commentOf(i, name).orElse(null);
                DocumentProperty old = origins[i] < 0 ? null : base.documents().get(origins[i]).properties().get(name);
                Change change = null;
                String previous = null;
                if (old == null) {
                    change = Change.ADDED;
                } else if (!old.value().equals(property.value())) {
                    change = Change.CHANGED;
                    previous = old.value();
                } else if (!base.commentOf(origins[i], name).orElse("").equals(comment == null ? "" : comment)) {
                    change = Change.COMMENTED;
                }
                rows.add(new PropertyRow(i, name, property.value(), comment, property.line(), change, previous));
            }
        }
        for (int i = 0; i < base.documents().size(); i++) {
            Integer successor = successors.get(i);
            for (DocumentProperty old : base.documents().get(i).properties().values()) {
                if (successor == null || !edited.documents().get(successor).properties().containsKey(old.path())) {
                    rows.add(new PropertyRow(i, old.path(), null, null, old.line(), Change.DELETED, old.value()));
                }
            }
        }
        return rows;
    }

    /** For each edited document, its number in the base version or -1. Pairs by condition if the count differs. */
    private static int[] origins(List<SpringDocument> base, List<SpringDocument> edited) {
        Map<String, Deque<Integer>> unpaired = new HashMap<>();
        for (int i = 0; i < base.size(); i++) {
            unpaired.computeIfAbsent(PropertyRow.condition(base.get(i)), _ -> new ArrayDeque<>()).add(i);
        }
        int[] origins = new int[edited.size()];
        for (int i = 0; i < origins.length; i++) {
            Deque<Integer> same = unpaired.get(PropertyRow.condition(edited.get(i)));
            origins[i] = base.size() == edited.size() ? i : same == null || same.isEmpty() ? -1 : same.remove();
        }
        return origins;
    }
}
