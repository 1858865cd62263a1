package dev.roster.server.config;

import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores item details: labels, owner and description. They belong to the name and survive the item's deletion.
 * Thread-safe; writes block on the store.
 */
public final class ItemNotes {
    private static final int VERSION = 1;

    private final Store store;

    public ItemNotes(Store store) {
        this.store = store;
    }

    /** Returns an item's details from the local replica. */
    public ItemDetails get(Caller caller, ItemKey item) {
        caller.require(Role.READER, item.place());
        return read(store.view(), item);
    }

    /** Like {@link #set(Caller, ItemKey, long, ItemDetails, Emergency)}, without an emergency. */
    public ItemDetails set(Caller caller, ItemKey item, long expectedNumber, ItemDetails details) {
        return set(caller, item, expectedNumber, details, null);
    }

    /**
     * Sets an item's details. A {@linkplain ItemDetails#lookupLabels lookup label} decides what clients get, so one that is left
     * out stays, and an empty value removes it.
     *
     * @param expectedNumber number of the details that the caller has seen, 0 for none
     * @param details the new details; their number is ignored
     * @throws VersionMismatchException if the current details have another number
     * @throws ConfigException.ReviewRequiredException if a lookup label would change under review, without an emergency
     */
    public ItemDetails set(Caller caller, ItemKey item, long expectedNumber, ItemDetails details,
            @Nullable Emergency emergency) {
        caller.require(Role.EDITOR, item.place());
        ReadView view = Outcome.await(store.linearizableView());
        ItemDetails before = read(view, item);
        SortedMap<String, String> labels = new TreeMap<>(before.lookupLabels().with(details).labels());
        details.lookupLabels().labels().keySet().forEach(key -> labels.remove(key, ""));
        ItemDetails next = new ItemDetails(labels, details.owner(), details.description(),
                Numbers.after(view, expectedNumber));
        if (!next.lookupLabels().equals(before.lookupLabels()) && needsReview(view, item)) {
            if (emergency == null) {
                throw new ConfigException.ReviewRequiredException(item.namespace());
            }
            emergency.note(item.namespace());
        }
        List<Compare> unchanged = List.of(unchanged(view, item), NamespaceRules.unchanged(view, item.namespace()));
        AuditContext.note("details of " + item, describe(before), describe(next));
        if (before.number() != expectedNumber || !Outcome
                .await(store.commit(Txn.when(unchanged, new PutKey(ConfigKeys.details(item), write(next)))))
                .succeeded()) {
            throw new VersionMismatchException(item, read(store.view(), item).number());
        }
        return next;
    }

    private static boolean needsReview(ReadView view, ItemKey item) {
        return new ConfigView(view).currentSince(item).isPresent()
                && NamespaceRules.read(view, item.namespace()).reviewRequired();
    }

    private static String describe(ItemDetails details) {
        return details.isEmpty()
                ? "none"
                : "owner " + Objects.requireNonNullElse(details.owner(), "none") + ", labels " + details.labels()
                        + ", description of " + Objects.requireNonNullElse(details.description(), "").length()
                        + " characters";
    }

    /**
     * Returns the operation that gives an item the details that it lacks, together with a draft. Empty if there are none, or if
     * that would change what clients get without the review that the draft awaits.
     */
    public static Optional<Operation> complete(ReadView view, ItemKey item, ItemDetails brought) {
        ItemDetails present = read(view, item);
        ItemDetails next = numbered(brought.with(present), present.number());
        return next.equals(present) || (!next.lookupLabels().equals(present.lookupLabels()) && needsReview(view, item))
                ? Optional.empty()
                : Optional.of(put(view, item, next));
    }

    /** Returns an item's details at a revision. */
    public static ItemDetails read(ReadView view, ItemKey item) {
        return view.find(ConfigKeys.details(item)).map(ItemNotes::read).orElse(ItemDetails.NONE);
    }

    /** Returns the operation that sets an item's details, for use in change plans. */
    public static Operation put(ReadView view, ItemKey item, ItemDetails details) {
        ItemDetails next = numbered(details, Numbers.after(view, read(view, item).number()));
        return new PutKey(ConfigKeys.details(item), write(next)).withoutPrevious();
    }

    /** Returns the compare that holds while an item's details are unchanged. */
    public static Compare unchanged(ReadView view, ItemKey item) {
        return Compare.unchanged(view, ConfigKeys.details(item));
    }

    private static ItemDetails numbered(ItemDetails details, long number) {
        return new ItemDetails(details.labels(), details.owner(), details.description(), number);
    }

    private static Value write(ItemDetails details) {
        return new ValueWriter(VERSION).textMap(details.labels()).optionalText(details.owner())
                .optionalText(details.description()).number(details.number()).toValue();
    }

    private static ItemDetails read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        ItemDetails details = new ItemDetails(new TreeMap<>(reader.textMap("labels")), reader.optionalText("owner"),
                reader.optionalText("description"), reader.number("number"));
        reader.end();
        return details;
    }
}
