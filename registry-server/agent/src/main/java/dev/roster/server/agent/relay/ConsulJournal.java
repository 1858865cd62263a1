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
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accepted writes that define each service and node check. They are queued again when the servers have lost it, since
 * most clients register only once (anti-entropy). Thread-safe.
 */
final class ConsulJournal {

    /** Limit (Agent): Size of the Consul registrations that it can repeat. */
    private static final int MAX_JOURNAL_BYTES = 4 << 20;

    private static final Logger log = LoggerFactory.getLogger(ConsulJournal.class);

    private final SavedList<History> store;

    // Guarded by this.
    private final List<History> histories = new ArrayList<>();
    private final IdentityHashMap<Saved, String> credentials = new IdentityHashMap<>();
    /** The ids of an earlier run's tokens that no caller has sent again. */
    private final Set<String> awaited = new HashSet<>();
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

    ConsulJournal(AnswerCache store) {
        this.store = new SavedList<>(store, "journal-1", History[].class);
        this.store.read().forEach(saved -> histories.add(new History(saved.key, new ArrayList<>(saved.writes))));
        writes().map(Saved::caller).filter(id -> !id.isEmpty()).forEach(awaited::add);
    }

    private Stream<Saved> writes() {
        return histories.stream().flatMap(history -> history.writes.stream());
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
        if (!write.service().isEmpty() && !write.check().isEmpty()) {
            change(entry, _ -> true);
            return;
        }
        Predicate<History> replaced = history -> write.overrides(history.registration());
        List<Saved> writes = new ArrayList<>(List.of(entry.saved()));
        histories.stream().filter(replaced).flatMap(history -> history.writes.stream().skip(1))
                .filter(later -> later.write().kind() == Kind.MAINTENANCE
                        || (later.write().kind() == Kind.REGISTRATION && !write.replacesChecks()))
                .forEach(writes::add);
        histories.removeIf(replaced);
        histories.add(new History(key, writes));
        credentials.put(entry.saved(), entry.authorization());
        save();
    }

    /** Records a change to what is registered, in the histories whose registration it may change. */
    synchronized void change(Entry entry, Predicate<Saved> mayChange) {
        ConsulWrite write = entry.write();
        histories.removeIf(
                history -> mayChange.test(history.writes.getFirst()) && write.supersedes(history.registration()));
        for (History history : histories) {
            if (mayChange.test(history.writes.getFirst()) && write.affects(history.registration())) {
                history.writes.subList(1, history.writes.size()).removeIf(earlier -> write.overrides(earlier.write()));
                if (write.kind() != Kind.DEREGISTRATION || history.registration().mayDefineCheck(write.check())) {
                    history.writes.add(entry.saved());
                }
            }
        }
        credentials.put(entry.saved(), entry.authorization());
        save();
    }

    /** Moves what the servers have lost to the queue. It returns here once a server has accepted it. */
    synchronized void reconcile(ConsulServices services, ConsulWriteQueue queue) {
        ConsulServices.Instances instances = services.takeInstances();
        if (histories.removeIf(history -> instances.ended().contains(history.key)
                || (inFlight == 0 && !instances.reported().contains(history.key) && repeat(history, queue)))) {
            queue.flush();
            save();
        }
    }

    private boolean repeat(History history, ConsulWriteQueue queue) {
        boolean queued = queue.repeat(history.writes, credentials);
        if (queued) {
            log.warn("The servers have lost the instance {} of {}, so the agent registers it again",
                    history.key.getLast(), history.key.getFirst());
        }
        return queued;
    }

    private void save() {
        while (writes().mapToLong(saved -> saved.write().size()).sum() > MAX_JOURNAL_BYTES) {
            histories.remove(Collections.max(histories, Comparator.comparingLong(
                    history -> history.writes.stream().mapToLong(saved -> saved.write().size()).sum())));
            isComplete = false;
        }
        credentials.keySet().retainAll(writes().collect(Collectors.toSet()));
        isComplete &= store.write(histories);
    }

    void flush() {
        store.flush();
    }

    synchronized List<String> troubles() {
        return isComplete
                ? List.of()
                : List.of("Some Consul registrations are too large to be repeated if the servers lose them:"
                        + " shorten them, or raise cache.max-size to 32MB");
    }
}
