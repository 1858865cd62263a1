package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.reference.OpenStores.Read;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.ReferenceValues.Entry;
import dev.roster.server.config.secret.ReferenceValues.Use;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One poll of a store: it collects the paths in use, and then stores what has changed, if anything. Single use. */
final class StorePoll {

    /** Limit (Configuration): Time for which a removed reference keeps its value, for a rollback while its store is down. */
    static final Duration KEPT = Duration.ofDays(1);

    private static final int MAX_MESSAGE = 300;
    private static final Caller POLLER = new Caller("(secret store)", Role.EDITOR, Caller.Means.NONE, "(secret store)",
            null);
    private static final Logger log = LoggerFactory.getLogger(StorePoll.class);

    private final Store store;
    private final SecretVault vault;
    private final AuditLog audit;
    private final StoreBinding binding;
    private final StoreState state;
    private final Compare bindingUnchanged;
    private final Compare stateUnchanged;
    private final List<Item> items = new ArrayList<>();
    private final Map<String, StoreFailure> failures = new TreeMap<>();

    /** An item's values as they are stored, and with the references that it uses now. */
    private record Item(ReferenceValues stored, ReferenceValues tracked, List<Compare> unchanged) {}

    /**
     * Reads all that is needed from a view, which may be compacted before the store has responded.
     *
     * @param adopts whether to search the documents for references that were published before the store was bound
     */
    StorePoll(Store store, SecretVault vault, AuditLog audit, ReadView view, StoreBinding binding, boolean adopts,
            Instant now) {
        this.store = store;
        this.vault = vault;
        this.audit = audit;
        this.binding = binding;
        this.state = StoreState.of(view, binding.namespace(), binding.name());
        this.bindingUnchanged = Compare.unchanged(view, binding.key());
        this.stateUnchanged = Compare.unchanged(view, state.key());
        ConfigView config = new ConfigView(view);
        Map<ItemKey, ReferenceValues> all = new LinkedHashMap<>();
        ReferenceValues.all(view, binding.namespace()).forEach(values -> all.put(ItemKey.of(values.place()), values));
        if (adopts) {
            config.itemKeys(binding.namespace(), null, item -> ReferenceRules.applyTo(item.name().value()),
                    Integer.MAX_VALUE)
                    .forEach(item -> all.computeIfAbsent(item, _ -> ReferenceValues.of(view, item.secretPlace())));
        }
        MalformedVersion.delivered(view, state).keySet().forEach(one -> keepFailure(one.subject()));
        all.forEach((item, stored) -> {
            ReferenceValues values = adopts ? adopted(view, item, stored, now) : stored;
            if (values.entries().stream().anyMatch(this::isOwn)) {
                items.add(new Item(stored, values.with(values.entries().stream()
                        .map(entry -> ReferenceStatuses.isUsed(view, stored.place(), entry)
                                ? entry
                                : entry.as(Use.FORMER, now))
                        .toList()),
                        config.deliveryUnchanged(item)));
            }
        });
    }

    private ReferenceValues adopted(ReadView view, ItemKey item, ReferenceValues stored, Instant now) {
        ConfigView config = new ConfigView(view);
        List<SecretReference> current = references(view, config.findRelease(item), now);
        List<SecretReference> staged = references(view, config.findVersion(item, config.grayVersion(item).orElse(0)),
                now);
        Set<SecretReference> known = stored.entries().stream().map(Entry::reference).collect(Collectors.toSet());
        return known.containsAll(current) && known.containsAll(staged)
                ? stored
                : stored.usedBy(current, Use.CURRENT, now).usedBy(staged, Use.STAGED, now);
    }

    private void noteMalformed(Release release, Instant now) {
        SecretReference.firstMalformed(release.entry().format(), release.content(), binding.name())
                .ifPresent(flaw -> fail(new MalformedVersion(release.item(), release.entry().version()).subject(),
                        Cause.INVALID,
                        "Line " + flaw.line() + " of item " + release.item().name() + " has " + flaw.problem()
                                + ". Expected " + flaw.expected(),
                        now));
    }

    /** Returns the valid references of a version, and notes a failure if it has another. */
    private List<SecretReference> references(ReadView view, Optional<Release> version, Instant now) {
        version.ifPresent(release -> noteMalformed(release, now));
        List<SecretReference> all = version.stream()
                .flatMap(release -> SecretReference.allIn(release.entry().format(), release.content()).stream()
                        .filter(one -> one.isOwn()
                                ? ReferenceValues.of(view, release.item().secretPlace()).resolved().contains(one)
                                : view.find(ReferenceReader.storeKey(release.item().namespace(), one.store()))
                                        .isPresent()))
                .toList();
        return all.size() > SecretVault.MAX_SECRETS ? List.of() : all;
    }

    private boolean isOwn(Entry entry) {
        return entry.reference().store().equals(binding.name());
    }

    /** Returns the paths that an item refers to and may refer to, each with its items and their fields. */
    Map<String, Set<String>> uses() {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (Item item : items) {
            String name = item.stored.place().item();
            item.tracked.entries().stream().filter(this::isOwn).map(Entry::reference)
                    .filter(reference -> binding.allows(name, reference))
                    .forEach(reference -> uses.computeIfAbsent(reference.path(), _ -> new HashSet<>())
                            .add(name + '#' + reference.field()));
        }
        return uses;
    }

    /**
     * Stores the new values and failures.
     *
     * @param reads by path; those that are missing stay as they are
     * @return false if a concurrent change prevented some of it
     */
    boolean finish(Map<String, Read> reads, Instant now) {
        ReadView view = store.view();
        boolean complete = true;
        ValueBatch batch = new ValueBatch(bindingUnchanged);
        Map<String, String> rotations = new LinkedHashMap<>();
        for (Item item : items) {
            ReferenceValues next = refreshed(view, item, reads, now, batch.compares);
            if (next.equals(item.stored)) {
                continue;
            }
            if (!view.holds(item.unchanged)) {
                complete = false;
                continue;
            }
            batch.compares.addAll(item.unchanged);
            batch.add(next);
            if (next.rotated() != item.stored.rotated()) {
                rotations.put("item " + ItemKey.of(next.place()),
                        next.entries().stream().filter(entry -> now.equals(entry.changedAt()))
                                .limit(5).map(entry -> entry.reference().toString()).collect(Collectors.joining(", ")));
            }
            if (batch.isFull()) {
                complete &= commit(batch, rotations);
                batch = new ValueBatch(bindingUnchanged);
                rotations.clear();
            }
        }
        return commit(batch, rotations) && complete && storeFailures(now);
    }

    private ReferenceValues refreshed(ReadView view, Item item, Map<String, Read> reads, Instant now,
            Set<Compare> compares) {
        String name = item.stored.place().item();
        List<Entry> kept = new ArrayList<>();
        Map<SecretReference, String> values = new HashMap<>();
        Set<String> heldBack = new HashSet<>();
        for (Entry entry : item.tracked.entries()) {
            SecretReference reference = entry.reference();
            boolean allowed = binding.allows(name, reference);
            Read whole = allowed
                    ? reads.get(reference.path())
                    : Read.failed(Cause.NOT_ALLOWED, ReferenceStatuses.notAllowed(name, binding.name()));
            if (!isOwn(entry) || whole == null) {
                kept.add(entry);
                if (isOwn(entry) && entry.use() != Use.FORMER) {
                    keepFailure(reference.toString());
                    keepFailure(name);
                }
                continue;
            }
            Read read = whole.of(reference);
            Cause cause = read.cause();
            if (entry.use() == Use.FORMER
                    && (entry.useSince().plus(KEPT).isBefore(now) || (cause != null && !read.isOutage()))) {
                continue;
            }
            kept.add(entry);
            if (cause == null) {
                values.put(reference, read.fields().get(reference.field()));
            } else if (entry.use() != Use.FORMER) {
                heldBack.add(reference.path());
                fail(allowed ? reference.toString() : name, cause, read.message(), now);
            }
        }
        values.keySet().removeIf(reference -> heldBack.contains(reference.path()));
        try {
            return item.tracked.with(kept).updated(vault, view, values, _ -> true, now, compares).orElseGet(() -> {
                fail(name, Cause.TOO_LARGE,
                        "The values of item " + name + " have more than " + ReferenceValues.MAX_BYTES + " bytes", now);
                return item.tracked;
            });
        } catch (SecretException e) {
            fail(name, Cause.NO_MASTER_KEY, String.valueOf(e.getMessage()), now);
            return item.tracked;
        }
    }

    private void keepFailure(String subject) {
        Optional.ofNullable(state.failures().get(subject)).ifPresent(failure -> failures.putIfAbsent(subject, failure));
    }

    /** A message that varies is no reason to write. */
    private void fail(String subject, Cause cause, String message, Instant now) {
        StoreFailure known = state.failures().get(subject);
        if (failures.size() < OpenStores.MAX_REFERENCES) {
            failures.put(subject, known != null && known.cause() == cause && !state.at().isBefore(binding.changedAt())
                    ? known
                    : new StoreFailure(cause, message.substring(0, Math.min(message.length(), MAX_MESSAGE)),
                            known == null || known.cause() != cause ? now : known.since()));
        }
    }

    private boolean commit(ValueBatch batch, Map<String, String> rotations) {
        if (rotations.isEmpty()) {
            return batch.operations.isEmpty() || commit(batch.txn());
        }
        AuditContext.Act act = new AuditContext.Act(POLLER, "config.rotate-reference",
                Map.of("namespace", binding.namespace().value(), "store", binding.name()), null);
        boolean stored = AuditContext.during(act, () -> {
            rotations.forEach(
                    (item, references) -> AuditContext.note(item, "earlier values", "new values of " + references));
            return commit(batch.txn());
        });
        if (stored) {
            audit.record(act, AuditLog.DONE);
        }
        return stored;
    }

    private boolean storeFailures(Instant now) {
        if (failures.equals(state.failures())) {
            return true;
        }
        StoreState next = state.with(failures, now);
        next.newSince(state)
                .ifPresent(failure -> log.warn(
                        "Namespace {} cannot refresh secrets from {}, and keeps their last values: {}",
                        state.namespace(), state.store(), failure.message()));
        if (failures.isEmpty()) {
            log.info("No reference to {} in namespace {} fails any more", state.store(), state.namespace());
        }
        return commit(Txn.when(List.of(bindingUnchanged, stateUnchanged), new PutKey(next.key(), next.toValue())));
    }

    private boolean commit(Txn txn) {
        return Outcome.await(store.commit(txn)).succeeded();
    }
}
