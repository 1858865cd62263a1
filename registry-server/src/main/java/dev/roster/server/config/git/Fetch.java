package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What came of the last fetch of a namespace.
 *
 * @param at when it ended, by the clock of the member that made it
 * @param asOf store revision from before it began: it answers all that was set or asked for until then
 * @param failure why the namespace does not have what the branch has, null if it has
 */
public record Fetch(Instant at, long asOf, @Nullable Failure failure) {
    private static final int VERSION = 1;

    /** Whose turn it is. The names are stored: add, never rename. */
    public enum Cause {
        /** The branch could not be fetched. */
        UNREACHABLE,
        /** The commit is broken. */
        REFUSED,
        /** The first commit from a location would replace or delete items, and waits for an admin. */
        UNCONFIRMED
    }

    /**
     * Why nothing was published.
     *
     * @param commit null if none was fetched
     * @param reason for a person
     * @param faults the first of the files or items that it is about
     */
    public record Failure(Cause cause, @Nullable Commit commit, String reason, List<FileWarning> faults) {
        public Failure {
            reason = Commit.line(reason, FileWarning.MAX_CHARACTERS);
            faults = FileWarning.kept(faults);
        }
    }

    /** Ends a fetch or a push that has changed nothing. */
    public static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Failure failure;

        FailedException(Failure failure, @Nullable Throwable cause) {
            super(failure.reason(), cause);
            this.failure = failure;
        }

        /** Says why a repository cannot be worked with. */
        public static FailedException unreachable(String reason, @Nullable Throwable cause) {
            return new FailedException(new Failure(Cause.UNREACHABLE, null, reason, List.of()), cause);
        }

        /** Says why a commit is broken. */
        public static FailedException refused(Commit commit, String reason, List<FileWarning> faults) {
            return new FailedException(new Failure(Cause.REFUSED, commit, reason, faults), null);
        }

        Failure failure() {
            return failure;
        }
    }

    static Optional<Fetch> find(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.fetch(namespace)).map(stored -> read(stored.value()));
    }

    /** Tells whether the source was set, or a fetch was asked for, since this one began. */
    boolean isOutdated(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.request(namespace)).filter(request -> request.modified().value() > asOf).isPresent();
    }

    /** Returns what asks for a fetch. However often that is done, one fetch answers it. */
    static Operation request(NamespaceName namespace) {
        return new PutKey(GitKeys.request(namespace), Value.EMPTY);
    }

    Value toValue() {
        ValueWriter writer = new ValueWriter(VERSION).instant(at).number(asOf).flag(failure != null);
        if (failure != null) {
            writer.choice(failure.cause).flag(failure.commit != null);
            if (failure.commit != null) {
                failure.commit.write(writer);
            }
            FileWarning.write(writer.text(failure.reason), failure.faults);
        }
        return writer.toValue();
    }

    static Fetch read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        Fetch fetch = new Fetch(reader.instant("at"), reader.number("asOf"),
                reader.flag("failed") ? readFailure(reader) : null);
        reader.end();
        return fetch;
    }

    private static Failure readFailure(ValueReader reader) {
        return new Failure(reader.choice("cause", Cause.class), reader.flag("commit") ? Commit.read(reader) : null,
                reader.text("reason"), FileWarning.read(reader));
    }
}
