package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.ItemContendedException;
import dev.roster.server.config.ConfigException.NothingToReviewException;
import dev.roster.server.config.ConfigException.OwnReviewException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Versions that were published without the review that their namespace asks for. They wait until somebody else has looked at them.
 * May be used by any thread; a review waits for the store.
 *
 * <p>They have keys of their own, which programs that do not know them leave alone. So nothing has to be agreed on before, which
 * members that are away would prevent just when there is an emergency.
 */
public final class Emergencies {

    /** Most versions of a namespace that wait for their review; then some have to be reviewed first. */
    public static final int MAX_WAITING = 1000;

    private static final int VERSION = 1;

    private final Store store;
    private final InstantSource clock;

    /** Makes it. */
    public Emergencies(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * A version that was published without review.
     *
     * @param item of which item
     * @param version its number
     * @param emergency by whom, and why
     * @param at when
     * @param review what came of the review, null while it waits for one
     */
    public record Unreviewed(ItemKey item, long version, Emergency emergency, Instant at, @Nullable Review review) {}

    /**
     * A review afterwards.
     *
     * @param by name of the user who has looked at it
     * @param comment what they say of it, null if nothing
     * @param at when
     */
    public record Review(String by, @Nullable String comment, Instant at) {}

    /**
     * What waits for review in a namespace at one revision.
     *
     * @param revision the store revision that this shows
     * @param versions by item and number, as far as the caller may see them
     */
    public record Waiting(long revision, List<Unreviewed> versions) {
        public Waiting {
            versions = List.copyOf(versions);
        }
    }

    /** Returns what waits for review in a namespace. */
    public Waiting waiting(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView view = store.view();
        return new Waiting(view.revision().value(),
                view.read(ConfigKeys.unreviewed(namespace), MAX_WAITING * 2).keys().stream().map(Emergencies::read)
                        .filter(one -> caller.may(Role.READER, one.item().place())).toList());
    }

    /** Returns those between two versions of an item, both included, that were published without review. */
    public List<Unreviewed> between(Caller caller, ItemKey item, long first, long last) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        return Stream.of(ConfigKeys.unreviewed(item, first, last), ConfigKeys.reviewed(item, first, last))
                .flatMap(range -> view.read(range, ConfigReleases.MAX_HISTORY * 10).keys().stream())
                .map(Emergencies::read)
                .toList();
    }

    /**
     * Notes that somebody has looked at a version. Whoever does not agree publishes another one besides.
     *
     * @param comment what they say of it, to {@value Publication#MAX_COMMENT_CHARACTERS} characters, null if nothing
     * @throws NothingToReviewException if it does not wait for a review
     * @throws OwnReviewException if the caller has published it
     */
    public Unreviewed review(Caller caller, ItemKey item, long version, @Nullable String comment) {
        caller.requirePerson();
        caller.require(Role.EDITOR, item.place());
        Publication.checkComment(comment);
        return OptimisticChange.byThePresent(store, view -> {
            KeyValue stored = view.find(ConfigKeys.unreviewed(item, version))
                    .orElseThrow(() -> new NothingToReviewException(item, version));
            Unreviewed before = read(stored);
            if (before.emergency().by().equals(caller.name())) {
                throw new OwnReviewException(item, version);
            }
            Unreviewed after = new Unreviewed(item, version, before.emergency(), before.at(),
                    new Review(caller.name(), comment, clock.instant()));
            AuditContext.note("version " + version + " of item " + item, "published without review by "
                    + before.emergency().by(), "reviewed");
            List<Operation> operations = new ArrayList<>();
            operations.add(new DeleteKeys(stored.key()));
            if (view.find(ConfigKeys.version(item, version)).isPresent()) {
                operations.add(new PutKey(ConfigKeys.reviewed(item, version), write(after)));
            }
            return Outcome.await(store.commit(new Txn(
                    List.of(Compare.modifiedAt(stored.key(), stored.modified())), operations, List.of()))).succeeded()
                            ? Optional.of(after)
                            : Optional.empty();
        }).orElseThrow(() -> new ItemContendedException(item));
    }

    /** Refuses a further emergency where very many were left without their review. */
    static void requireRoom(ReadView view, NamespaceName namespace) {
        long waiting = view.count(ConfigKeys.unreviewed(namespace));
        if (waiting >= MAX_WAITING) {
            throw new InvalidArgumentException("emergency", waiting + " versions that wait for review",
                    "less than " + MAX_WAITING + ": review some of namespace " + namespace + " first");
        }
    }

    /** Returns what notes that a version is to be reviewed afterwards. */
    static Operation put(ItemKey item, ReleaseEntry entry, Emergency emergency) {
        return new PutKey(ConfigKeys.unreviewed(item, entry.version()),
                write(new Unreviewed(item, entry.version(), emergency, entry.publishedAt(), null)));
    }

    /** Returns what forgets reviews of versions that are no longer kept; those that still wait stay. */
    static List<Operation> forget(ReadView view, ItemKey item, long first, long last) {
        KeyRange reviewed = ConfigKeys.reviewed(item, first, last);
        return view.read(reviewed, 1).keys().isEmpty()
                ? List.of()
                : List.of(new DeleteKeys(reviewed).withoutPrevious());
    }

    private static Value write(Unreviewed one) {
        Emergency emergency = one.emergency();
        ValueWriter writer = new ValueWriter(VERSION).text(emergency.by()).text(emergency.reason())
                .number(emergency.changeSet()).instant(one.at());
        Review review = one.review();
        writer.flag(review != null);
        if (review != null) {
            writer.text(review.by()).optionalText(review.comment()).instant(review.at());
        }
        return writer.toValue();
    }

    private static Unreviewed read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        Emergency emergency = new Emergency(reader.text("by"), reader.text("reason"), reader.number("changeSet"));
        Unreviewed one = new Unreviewed(ConfigKeys.readEmergency(stored.key()),
                ConfigKeys.readEmergencyVersion(stored.key()), emergency, reader.instant("at"),
                reader.flag("reviewed")
                        ? new Review(reader.text("reviewer"), reader.optionalText("comment"),
                                reader.instant("reviewedAt"))
                        : null);
        reader.end();
        return one;
    }
}
