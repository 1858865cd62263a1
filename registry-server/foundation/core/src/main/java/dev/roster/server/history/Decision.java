package dev.roster.server.history;

import dev.roster.server.security.PersonId;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that was decided about a change set or a canary.
 *
 * @param by the user, or {@value #AUTOMATIC}
 * @param person the {@linkplain PersonId permanent id} that this name stood for
 * @param comment what the user wrote, or why it happened automatically
 * @param step null unless it is about a canary
 */
public record Decision(Kind kind, String by, String person, Instant at, @Nullable String comment, @Nullable Step step) {
    /** The author of what Roster does by itself; not a valid user name. */
    public static final String AUTOMATIC = "(automatic)";

    private static final int FORMAT = 1;

    /** The names are stored: add, never rename. */
    public enum Kind {
        PROPOSED, COMMENTED, APPROVED, REJECTED, REOPENED, SCHEDULED, HELD, ABANDONED, PUBLISHED, STARTED, ADVANCED, PAUSED, RESUMED, PROMOTED, ROLLED_BACK
    }

    /** Where a canary stood afterwards. */
    public record Step(String version, int number, int percent) {}

    /** Returns a decision about a change set. */
    public static Decision of(ReadView view, Kind kind, String by, Instant at, @Nullable String comment) {
        return new Decision(kind, by, PersonId.of(view, by), at, comment, null);
    }

    public Decision at(Step reached) {
        return new Decision(kind, by, person, at, comment, reached);
    }

    Value write() {
        ValueWriter writer = new ValueWriter(FORMAT).choice(kind).text(by).text(person).instant(at)
                .optionalText(comment).flag(step != null);
        return (step == null ? writer : writer.text(step.version).octet(step.number).octet(step.percent)).toValue();
    }

    public static Decision read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        Decision decision = new Decision(reader.choice("kind", Kind.class), reader.text("by"), reader.text("person"),
                reader.instant("at"),
                reader.optionalText("comment"),
                reader.flag("step")
                        ? new Step(reader.text("version"), reader.octet("number"), reader.octet("percent"))
                        : null);
        reader.end();
        return decision;
    }
}
