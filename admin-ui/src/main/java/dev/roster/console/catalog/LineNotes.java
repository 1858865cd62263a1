package dev.roster.console.catalog;

import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveDocument;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.config.PropertyState;
import dev.roster.console.delivery.PropertyTable;
import dev.roster.internal.CipherMask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What there is to say beside the lines of an item, for one application. Lives as long as the request. */
final class LineNotes {
    /** Class of a line of which nothing takes effect. */
    static final String OVERRIDDEN_STYLE = "beaten";

    /** A document on one line has all its properties there. */
    private static final int MAX_NOTES_A_LINE = 3;

    private final Map<Integer, List<Note>> notes = new HashMap<>();
    private final Map<String, Integer> lineOfProperty = new HashMap<>();
    private final Set<Integer> takingEffect = new HashSet<>();

    /** What a note says, the most urgent first. Its text is {@code config.note.<name>}. */
    enum Kind {
        ERROR, BROKEN, NEEDS_RESTART, OVERRIDDEN_IN_CLIENT, GRAY, GRAY_REMOVED, OVERRIDDEN, INACTIVE, OVERRIDES, SAME, SECRET
    }

    /**
     * One remark.
     *
     * @param text what a client or the server has said, possibly empty
     * @param other the value elsewhere that it is about, null if none
     */
    record Note(Kind kind, String text, @Nullable Origin other) {
        public boolean warns() {
            return kind == Kind.ERROR || kind == Kind.BROKEN;
        }

        public boolean showsValue() {
            return kind == Kind.OVERRIDDEN || kind == Kind.GRAY;
        }
    }

    /** Notes which lines override others, and which are overridden. */
    void addEffects(ConfigItem item, EffectiveConfig config, Target target) {
        for (EffectiveProperty property : config.properties()) {
            PropertyOrigin chosen = property.chosen();
            if (isIn(item, chosen)) {
                addChosen(item.namespace(), property, target);
            }
            for (PropertyOrigin lost : property.overridden()) {
                if (isIn(item, lost)) {
                    add(lost.line(), new Note(Kind.OVERRIDDEN, "", Origin.of(item.namespace(), chosen, target)));
                }
            }
        }
        for (EffectiveDocument document : config.documents()) {
            if (document.item().equals(item.name()) && document.version() == item.version()) {
                if (document.problem() != null) {
                    add(document.line(), new Note(Kind.BROKEN, document.problem(), null));
                } else if (!document.active()) {
                    add(document.line(), new Note(Kind.INACTIVE, "", null));
                }
            }
        }
    }

    /** Notes what clients could not bind. Call it after {@link #addEffects}, which finds the lines of properties. */
    void addErrors(long version, List<ItemClient> clients) {
        clients.stream().filter(client -> client.fetchedVersion() == version)
                .flatMap(client -> client.errors().stream()).distinct().forEach(error -> {
                    Integer line = error.property() == null ? null : lineOfProperty.get(relaxed(error.property()));
                    if (line != null) {
                        add(line, new Note(Kind.ERROR, error.message(), null));
                    }
                });
    }

    /** Notes the lines whose value clients have loaded and do not use. Call it after {@link #addEffects}. */
    void addStates(long version, PropertyTable properties) {
        for (PropertyTable.Row row : properties.rows()) {
            PropertyTable.Finding found = row.finding();
            Integer line = lineOfProperty.get(relaxed(found.name()));
            boolean restart = found.state() == PropertyState.NEEDS_RESTART;
            if (line != null && found.version() == version && (restart || found.state() == PropertyState.OVERRIDDEN)) {
                add(line, new Note(restart ? Kind.NEEDS_RESTART : Kind.OVERRIDDEN_IN_CLIENT,
                        found.detail() == null ? "" : "(" + found.detail() + ")", null));
            }
        }
    }

    /** Notes what the version of a gray release has in place of these lines. */
    void addGray(String namespace, ConfigComparison toGray) {
        for (ConfigDifference difference : toGray.differences()) {
            if (difference.from() != null) {
                add(difference.from().line(), difference.to() == null
                        ? new Note(Kind.GRAY_REMOVED, "", null)
                        : new Note(Kind.GRAY, "", Origin.inVersion(namespace, difference.to())));
            }
        }
    }

    List<Note> beside(int line) {
        return notes.getOrDefault(line, List.of()).stream().distinct().sorted(Comparator.comparing(Note::kind))
                .limit(MAX_NOTES_A_LINE).toList();
    }

    /** The class of a line's row, null for a plain one. */
    @Nullable
    String style(int line) {
        List<Note> all = notes.getOrDefault(line, List.of());
        if (all.stream().anyMatch(Note::warns)) {
            return "wrong";
        }
        return !takingEffect.contains(line) && all.stream().anyMatch(note -> note.kind() == Kind.OVERRIDDEN)
                ? OVERRIDDEN_STYLE
                : null;
    }

    private void addChosen(String namespace, EffectiveProperty property, Target target) {
        PropertyOrigin chosen = property.chosen();
        takingEffect.add(chosen.line());
        lineOfProperty.put(relaxed(property.name()), chosen.line());
        boolean secret = chosen.value().contains(CipherMask.MASK);
        if (secret) {
            add(chosen.line(), new Note(Kind.SECRET, "", null));
        }
        if (!property.overridden().isEmpty()) {
            PropertyOrigin nearest = property.overridden().getFirst();
            Kind kind = !secret && nearest.value().equals(chosen.value()) ? Kind.SAME : Kind.OVERRIDES;
            add(chosen.line(), new Note(kind, "", Origin.of(namespace, nearest, target)));
        }
    }

    private void add(int line, Note note) {
        notes.computeIfAbsent(line, _ -> new ArrayList<>()).add(note);
    }

    private static boolean isIn(ConfigItem item, PropertyOrigin origin) {
        return origin.item().equals(item.name()) && origin.version() == item.version();
    }

    /** Spring reports {@code page-size} where the document may say {@code pageSize} or {@code page_size}. */
    static String relaxed(String property) {
        return property.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
