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
 * The result of a namespace's last fetch.
 *
 * @param at when it ended, by the clock of the member that made it
 * @param asOf the store revision before it began; it covers all settings and fetch requests up to then
 * @param failure why the namespace is not in sync with the branch, null if it is
 */
public record Fetch(Instant at, long asOf, @Nullable Failure failure) {
    /** A reason, and no cause of its own, because members of the previous release must be able to read it. */
    static final String WAITS_FOR_UPGRADE = "The commit waits until the cluster's upgrade is finalized";
    private static final int VERSION = 1;

    /** The cause of a failure. The names are persisted: add, never rename. */
    public enum Cause {
        /** The branch could not be fetched. */
        UNREACHABLE,
        /** The commit has broken files or exceeds a limit. */
        REFUSED,
        /**
         * The first commit from a location would replace or delete items, that after a restore may have been stopped, or
         * one deletes items in use.
         */
        UNCONFIRMED
    }

    /**
     * Why a commit was not published, or only in part.
     *
     * @param commit null if none was fetched
     * @param reason human-readable
     * @param faults the first of the files or items that it is about
     */
    public record Failure(Cause cause, @Nullable Commit commit, String reason, List<FileWarning> faults) {
        public Failure {
            reason = Commit.line(reason, FileWarning.MAX_CHARACTERS);
            faults = FileWarning.kept(faults);
        }
    }

    /** Aborts a fetch or push that has changed nothing. */
    public static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Failure failure;

        FailedException(Failure failure, @Nullable Throwable cause) {
            super(failure.reason(), cause);
            this.failure = failure;
        }

        /** For a repository that cannot be accessed. */
        public static FailedException unreachable(String reason, @Nullable Throwable cause) {
            return new FailedException(new Failure(Cause.UNREACHABLE, null, reason, List.of()), cause);
        }

        /** For an invalid commit. */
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

    /** Returns whether the source was changed or a fetch requested since this one began. */
    boolean isOutdated(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.request(namespace))
                .filter(request -> request.modified().value() > asOf).isPresent();
    }

    boolean waitsForUpgrade() {
        return failure != null && failure.reason().equals(WAITS_FOR_UPGRADE);
    }

    /** Returns the operation that requests a fetch. Repeated requests are served by one fetch. */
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
