package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.SavedList;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.relay.ConsulWrite.Kind;
import dev.roster.server.agent.relay.ConsulWriteQueue.Entry;
import dev.roster.server.agent.relay.ConsulWriteQueue.Saved;
import dev.roster.server.agent.services.ConsulServices;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accepted writes that define each service and node check. They are queued again when the servers have lost it or
 * restored a backup, since most clients register only once (anti-entropy). Thread-safe.
 */
final class ConsulJournal {

    /** Limit (Agent): Size of the Consul registrations that it can repeat. */
    private static final int MAX_JOURNAL_BYTES = 4 << 20;

    private static final int MAX_REPORTS = 8 * ConsulServices.MAX_SERVICES;

    private static final Logger log = LoggerFactory.getLogger(ConsulJournal.class);

    private final SavedList<History> store;
    private final SavedList<Restores> restores;

    // Guarded by this.
    private final List<History> histories = new ArrayList<>();
    private final IdentityHashMap<Saved, String> credentials = new IdentityHashMap<>();
    /** The ids of an earlier run's tokens that no caller has sent again. */
    private final Set<String> awaited = new HashSet<>();
    /** The latest deregistrations, each as the only write of a history. */
    private final List<History> removals = new ArrayList<>();
    /** The last report of each TTL check, oldest first. They are too frequent to be saved. */
    private final LinkedHashMap<String, Entry> reports = new LinkedHashMap<>();
    private final Set<List<String>> due = new HashSet<>();
    private long restoredAtMillis = -1;
    private int inFlight;
    private boolean isComplete = true;

    /**
     * The saved form.
     *
     * @param key the service and id in Roster
     * @param writes its registration, and then later changes
     */
    record History(List<String> key, List<Saved> writes) {

        ConsulWrite registration() {
            return writes.getFirst().write();
        }
    }

    /**
     * The saved form of what a restore needs.
     *
     * @param atMillis of the last known restore, as in {@link ConsulServices#restoredAtMillis}
     * @param due the keys that have not been repeated since
     */
    record Restores(long atMillis, Set<List<String>> due, List<History> removals) {}

    record Removal(History history, String authorization) {

        @Override
        public String toString() {
            return history.toString();
        }
    }

    record Snapshot(List<History> histories, List<ConsulWrite> removals, Map<String, Entry> reports) {}

    ConsulJournal(AnswerCache store) {
        this.restores = new SavedList<>(store, "restores-1", Restores[].class);
        for (Restores saved : restores.read()) {
            restoredAtMillis = saved.atMillis;
            due.addAll(saved.due);
            removals.addAll(saved.removals);
        }
        this.store = new SavedList<>(store, "journal-1", History[].class);
        this.store.read().forEach(saved -> histories.add(new History(saved.key, new ArrayList<>(saved.writes))));
        writes().map(Saved::caller).filter(id -> !id.isEmpty()).forEach(awaited::add);
    }

    private Stream<Saved> writes() {
        return Stream.concat(histories.stream(), removals.stream()).flatMap(history -> history.writes.stream());
    }

    synchronized void noteCaller(String authorization) {
        String id = awaited.isEmpty() ? "" : TokenIdentity.idOf(authorization);
        if (awaited.remove(id)) {
            writes().filter(saved -> saved.caller().equals(id)).forEach(saved -> credentials.put(saved, authorization));
        }
    }

    /** Counts changes that a server may have applied before they are recorded. Nothing is repeated meanwhile. */
    synchronized void addInFlight(int count) {
        inFlight += count;
    }

    /** Records a registration, for which a server has named the instance. */
    synchronized void register(Entry entry, List<String> key) {
        ConsulWrite write = entry.write();
        Set<String> checks = ConsulBodies.checks(write).keySet();
        List<History> undone = removals.stream().filter(removal -> write.overrides(removal.registration())
                || checks.contains(removal.registration().check())).toList();
        removals.removeAll(undone);
        if (!write.service().isEmpty() && !write.check().isEmpty()) {
            change(entry, _ -> true);
            return;
        }
        Predicate<History> replaced = history -> write.overrides(history.registration());
        List<Saved> writes = new ArrayList<>(List.of(entry.saved()));
        histories.stream().filter(replaced).flatMap(history -> history.writes.stream().skip(1))
                .filter(later -> later.write().kind() == Kind.MAINTENANCE
                        || (later.write().kind() == Kind.REGISTRATION && !write.replacesChecks()
                                && !checks.contains(later.write().check())))
                .forEach(writes::add);
        if (!write.replacesChecks()) {
            histories.stream().filter(replaced).forEach(history -> writes.addAll(keptChecks(history, checks)));
        }
        undone.stream().map(History::registration).filter(removal -> removal.check().isEmpty()).limit(1)
                .forEach(removal -> {
                    Saved ended = entry.saved().with(removal.endingMaintenance());
                    writes.add(ended);
                    credentials.put(ended, entry.authorization());
                });
        histories.removeIf(replaced);
        histories.add(new History(key, writes));
        credentials.put(entry.saved(), entry.authorization());
        save();
    }

    /** Returns a write for each check of a registration that the next one leaves in place. */
    private List<Saved> keptChecks(History history, Set<String> redefined) {
        Saved first = history.writes.getFirst();
        List<Saved> kept = ConsulBodies.checks(first.write()).entrySet().stream()
                .filter(check -> !redefined.contains(check.getKey())
                        && history.writes.stream().noneMatch(later -> later.write().check().equals(check.getKey())))
                .map(check -> first.with(ConsulBodies.onItsOwn(first.write(), check.getKey(), check.getValue())))
                .toList();
        Optional.ofNullable(credentials.get(first))
                .ifPresent(given -> kept.forEach(saved -> credentials.put(saved, given)));
        return kept;
    }

    /** Records a change to what is registered, in the histories whose registration it may change. */
    synchronized void change(Entry entry, Predicate<Saved> mayChange) {
        ConsulWrite write = entry.write();
        for (History history : List.copyOf(histories)) {
            if (!mayChange.test(history.writes.getFirst())) {
                continue;
            }
            if (write.kind() == Kind.DEREGISTRATION) {
                reports.remove(write.check());
            }
            if (write.supersedes(history.registration())) {
                histories.remove(history);
                removals.add(new History(history.key, List.of(entry.saved())));
                reports.keySet().removeAll(ConsulBodies.ttls(history.writes).keySet());
            } else if (write.affects(history.registration())) {
                history.writes.subList(1, history.writes.size()).removeIf(earlier -> write.overrides(earlier.write()));
                if (write.kind() != Kind.DEREGISTRATION || history.registration().mayDefineCheck(write.check())) {
                    history.writes.add(entry.saved());
                }
            }
        }
        credentials.put(entry.saved(), entry.authorization());
        save();
    }

    synchronized void report(Entry entry) {
        reports.putLast(entry.write().check(),
                new Entry(entry.saved().with(ConsulBodies.shortened(entry.write())), entry.authorization()));
        if (reports.size() > MAX_REPORTS) {
            reports.pollFirstEntry();
        }
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(
                histories.stream().map(history -> new History(history.key, List.copyOf(history.writes))).toList(),
                removals.stream().map(History::registration).toList(), Map.copyOf(reports));
    }

    /** Returns those that a restore may have undone. An agent without services learns of a restore by asking for one. */
    synchronized List<Removal> removalsToVerify() {
        List<Removal> known = removals.reversed().stream().flatMap(removal -> Stream
                .ofNullable(credentials.get(removal.writes.getFirst())).map(given -> new Removal(removal, given)))
                .toList();
        List<Removal> open = known.stream().filter(removal -> due.contains(removal.history.key)).toList();
        return open.isEmpty() && histories.isEmpty() ? known.stream().limit(1).toList() : open;
    }

    /** @param isBack empty if the credentials of the deregistration are no longer accepted */
    synchronized void noteVerified(Removal removal, Optional<Boolean> isBack, ConsulWriteQueue queue) {
        History history = removal.history;
        if (isBack.isEmpty()) {
            removals.remove(history);
            save();
        } else if (removals.contains(history) && due.contains(history.key)
                && (!isBack.get() || (inFlight == 0 && repeat(history, queue)))) {
            due.remove(history.key);
            queue.flush();
            saveRestores();
        }
    }

    /** Moves what the servers have lost to the queue. It returns here once a server has accepted it. */
    synchronized void reconcile(ConsulServices services, ConsulWriteQueue queue) {
        ConsulServices.Instances instances = services.takeInstances();
        long latest = services.restoredAtMillis();
        if (latest > restoredAtMillis) {
            if (restoredAtMillis >= 0 || services.hasSeenRestore()) {
                due.addAll(keys());
            }
            restoredAtMillis = latest;
            saveRestores();
        }
        if (histories.removeIf(history -> instances.ended().contains(history.key)
                || (inFlight == 0 && (due.contains(history.key) || !instances.reported().contains(history.key))
                        && repeat(history, queue)))) {
            queue.flush();
            save();
        }
    }

    private boolean repeat(History history, ConsulWriteQueue queue) {
        List<Saved> writes = new ArrayList<>(history.writes);
        IdentityHashMap<Saved, String> known = new IdentityHashMap<>(credentials);
        ConsulBodies.ttls(history.writes).keySet().stream().flatMap(id -> Stream.ofNullable(reports.get(id)))
                .forEach(report -> {
                    writes.add(report.saved());
                    known.put(report.saved(), report.authorization());
                });
        boolean queued = queue.repeat(writes, known);
        if (queued) {
            log.warn("The servers have lost or restored the instance {} of {}, so the agent sends its state again",
                    history.key.getLast(), history.key.getFirst());
        }
        return queued;
    }

    private Set<List<String>> keys() {
        return Stream.concat(histories.stream(), removals.stream()).map(History::key).collect(Collectors.toSet());
    }

    private void saveRestores() {
        isComplete &= restores.write(List.of(new Restores(restoredAtMillis, due, removals)));
    }

    private long size() {
        return writes().mapToLong(saved -> saved.write().size()).sum();
    }

    private void save() {
        while (removals.size() > ConsulServices.MAX_SERVICES || (!removals.isEmpty() && size() > MAX_JOURNAL_BYTES)) {
            removals.removeFirst();
        }
        while (size() > MAX_JOURNAL_BYTES) {
            histories.remove(Collections.max(histories, Comparator.comparingLong(
                    history -> history.writes.stream().mapToLong(saved -> saved.write().size()).sum())));
            isComplete = false;
        }
        credentials.keySet().retainAll(writes().collect(Collectors.toSet()));
        isComplete &= store.write(histories);
        due.retainAll(keys());
        saveRestores();
    }

    void flush() {
        store.flush();
        restores.flush();
    }

    synchronized List<String> troubles() {
        return isComplete
                ? List.of()
                : List.of("Some Consul registrations are too large to be repeated if the servers lose them:"
                        + " shorten them, or raise cache.max-size to 32MB");
    }
}
