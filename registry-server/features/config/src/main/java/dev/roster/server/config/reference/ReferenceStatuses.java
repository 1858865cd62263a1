package dev.roster.server.config.reference;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.ReferenceStatus.State;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.ReferenceValues.Entry;
import dev.roster.server.config.secret.ReferenceValues.Use;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.store.Key;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The references of current and staged versions, and their states, at one revision. Checks no access. Not thread-safe. */
public final class ReferenceStatuses {

    private final ReadView view;
    private final Map<Key, StoreState> states = new HashMap<>();
    private final Map<Key, Optional<StoreBinding>> bindings = new HashMap<>();

    public ReferenceStatuses(ReadView view) {
        this.view = view;
    }

    /** Returns the revision that an item has at least if it has the present values; 0 if none was ever rotated. */
    public long rotatedAt(ItemKey item) {
        return ReferenceValues.of(view, item.secretPlace()).rotated();
    }

    public List<ReferenceStatus> of(ItemKey item) {
        return Stream.concat(of(ReferenceValues.of(view, item.secretPlace())).stream(),
                malformed(item.namespace()).filter(one -> one.item().equals(item.name().value()))).toList();
    }

    /** Returns those of a namespace, ordered by item. */
    public List<ReferenceStatus> all(NamespaceName namespace) {
        return Stream
                .concat(ReferenceValues.all(view, namespace).stream().flatMap(values -> of(values).stream()),
                        malformed(namespace))
                .sorted(Comparator.comparing(ReferenceStatus::item)).toList();
    }

    private Stream<ReferenceStatus> malformed(NamespaceName namespace) {
        return StoreBinding.all(view, ReferenceReader.storeKeys(namespace)).stream()
                .flatMap(binding -> MalformedVersion.delivered(view, state(binding)).entrySet().stream()
                        .map(one -> one.getKey().status(binding.name(), one.getValue())));
    }

    /** Returns the items that refer to each path of Roster's own store. */
    public Map<String, List<String>> users(NamespaceName namespace) {
        Map<String, List<String>> users = new HashMap<>();
        for (ReferenceValues values : ReferenceValues.all(view, namespace)) {
            values.entries().stream().filter(entry -> entry.reference().isOwn() && isUsed(view, values.place(), entry))
                    .map(entry -> entry.reference().path()).distinct()
                    .forEach(path -> users.computeIfAbsent(path, _ -> new ArrayList<>()).add(values.place().item()));
        }
        return users;
    }

    /** Returns those that cannot be refreshed. Cheap while there are none, and Roster's own store is empty. */
    public List<ReferenceStatus> failing(NamespaceName namespace) {
        return StoreBinding.all(view, ReferenceReader.storeKeys(namespace)).stream()
                .allMatch(binding -> state(binding).failures().isEmpty())
                && view.count(ReferenceReader.ownKeys(namespace)) == 0
                        ? List.of()
                        : all(namespace).stream().filter(status -> status.failure() != null).toList();
    }

    /** Returns whether a client can get a version with a reference. */
    static boolean isUsed(ReadView view, SecretPlace place, Entry entry) {
        return entry.use() == Use.CURRENT
                || (entry.use() == Use.STAGED && view.find(GrayMark.of(ItemKey.of(place))).isPresent());
    }

    static String notAllowed(String item, String store) {
        return "The access rules of " + store + " do not let item " + item + " refer to this path";
    }

    private List<ReferenceStatus> of(ReferenceValues values) {
        SecretPlace place = values.place();
        List<Entry> used = values.entries().stream().filter(entry -> isUsed(view, place, entry)).toList();
        return used.stream().map(entry -> {
            SecretReference reference = entry.reference();
            StoreFailure failure = reference.isOwn()
                    ? ownFailure(place, reference).orElse(null)
                    : bindings
                            .computeIfAbsent(ReferenceReader.storeKey(place.namespace(), reference.store()),
                                    key -> view.find(key).map(StoreBinding::read))
                            .flatMap(binding -> failure(binding, place.item(), reference, used)).orElse(null);
            return new ReferenceStatus(place.item(), reference.toString(), reference.store(),
                    entry.changedAt() == null ? State.UNRESOLVED : failure == null ? State.CURRENT : State.STALE,
                    entry.changedAt(), values.rotated(), failure);
        }).toList();
    }

    /** A restore can bring back a reference to a secret that has been deleted. */
    private Optional<StoreFailure> ownFailure(SecretPlace place, SecretReference reference) {
        return OwnSecret.find(view, place.namespace(), reference).map(secret -> {
            if (!secret.reaches(place.item())) {
                return new StoreFailure(StoreFailure.Cause.NOT_ALLOWED,
                        "The secret " + secret.name() + " is no longer shared with item " + place.item(),
                        secret.changedAt());
            }
            return secret.fields().contains(reference.field())
                    ? null
                    : new StoreFailure(StoreFailure.Cause.NOT_FOUND, "The secret " + reference + " has been deleted",
                            secret.changedAt());
        });
    }

    /** A missing field holds back the others of its secret. */
    private Optional<StoreFailure> failure(StoreBinding binding, String item, SecretReference reference,
            List<Entry> used) {
        Map<String, StoreFailure> failures = state(binding).failures();
        Optional<StoreFailure> own = Optional.ofNullable(failures.get(item));
        if (!binding.allows(item, reference)) {
            return Optional.of(new StoreFailure(StoreFailure.Cause.NOT_ALLOWED, notAllowed(item, binding.name()),
                    own.map(StoreFailure::since).orElse(binding.changedAt())));
        }
        return failures.isEmpty()
                ? Optional.empty()
                : used.stream().map(Entry::reference).filter(reference::isBeside)
                        .map(one -> failures.get(one.toString()))
                        .filter(Objects::nonNull).findFirst()
                        .or(() -> own.filter(one -> one.cause() != StoreFailure.Cause.NOT_ALLOWED));
    }

    private StoreState state(StoreBinding binding) {
        return states.computeIfAbsent(binding.key(), _ -> StoreState.of(view, binding.namespace(), binding.name()));
    }
}
