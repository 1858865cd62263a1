package dev.roster.server.security.audit;

import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditSealer.AuditMark;
import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Drops the oldest entries when the chain is too long or they are too old, and records that in an entry.
 *
 * <p>Any application can create thousands of entries, which must not push out those of people.
 * Those are carried forward: appended again under a new number while the others are dropped. The chain stays gapless,
 * so every release can verify it. Not thread-safe.
 */
final class AuditCleaner {

    /** Approximate limits on what one transaction carries forward; a command may have 2 MB. */
    private static final int CARRIED_AT_ONCE = 200;
    private static final int MAX_CARRIED_BYTES = 512 * 1024;

    /** Other writes wait while entries are deleted: about 2 ms for this many. */
    static final int DROPPED_AT_ONCE = 10_000;

    /** Entries dropped at a time in a full store. Few, because the client that fills it would use the freed space. */
    private static final int DROPPED_FOR_ROOM = 100;

    private static final int READ_AT_ONCE = 500;

    /** Consecutive transactions before yielding to new entries. */
    private static final int MAX_STEPS = 20;

    /** Carried-forward entries are older than their neighbours, so a periodic scan finds the expired ones. */
    private static final Duration BETWEEN_LOOKS = Duration.ofDays(1);

    private final Store store;
    private final AuditWriter writer;
    private final AuditPolicy policy;
    private final BooleanSupplier tooLarge;
    private final InstantSource clock;
    private Instant nextLook = Instant.MIN;
    /** Cached counts per {@link #READ_AT_ONCE} entries, keyed by the last entry's number. */
    private final NavigableMap<Long, Counted> counted = new TreeMap<>();

    /** The entries of people, and of the admins among them, in a stretch of the chain; valid while the chain contains {@code last}. */
    private record Counted(AuditMark last, long ofPeople, long ofAdmins) {}

    AuditCleaner(Store store, AuditWriter writer, AuditPolicy policy, BooleanSupplier tooLarge, InstantSource clock) {
        this.tooLarge = tooLarge;
        this.store = store;
        this.writer = writer;
        this.policy = policy;
        this.clock = clock;
    }

    /** Which dropped entries are carried forward. */
    private enum Kept {

        /** None, for example because admin actions fill more than half of the log. */
        NONE,

        /** Admin actions, when there are too many other entries. */
        OF_ADMINS,

        /** The actions of people, when there are too many of applications. */
        OF_PEOPLE,

        /** All unexpired entries, when a later one in the chain has expired. */
        YOUNG
    }

    /**
     * The part of the chain to drop, possibly in several steps.
     *
     * @param last the last entry to drop
     */
    private record Cut(AuditMark last, Kept kept) {}

    private record Carried(long revision, AuditEntry entry) {}

    /**
     * The current state of the chain.
     *
     * @param dropped the last entry that was dropped
     * @param end the newest entry
     * @param unchanged guards that this state is unchanged
     */
    private record Chain(AuditMark dropped, AuditMark end, List<Compare> unchanged) {
        static Chain of(ReadView view) {
            Optional<KeyValue> head = view.find(AuditKeys.HEAD);
            Optional<KeyValue> anchor = view.find(AuditKeys.ANCHOR);
            return new Chain(anchor.map(AuditMark::read).orElse(AuditMark.START),
                    head.map(AuditMark::read).orElse(AuditMark.START),
                    List.of(AuditCleaner.unchanged(AuditKeys.HEAD, head),
                            AuditCleaner.unchanged(AuditKeys.ANCHOR, anchor)));
        }
    }

    /** Drops what is due, up to the step limit. */
    void clean() {
        int steps = 0;
        Optional<Cut> cut = cut(store.view());
        while (cut.isPresent() && steps < MAX_STEPS && step(store.view(), cut.get())) {
            steps++;
            ReadView view = store.view();
            if (Chain.of(view).dropped().number() >= cut.get().last().number()) {
                cut = cut(view);
            }
        }
    }

    /** Drops as much as fits into one transaction; returns false if the chain changed concurrently. */
    private boolean step(ReadView view, Cut cut) {
        Chain chain = Chain.of(view);
        // After a restore, the same numbers can belong to other entries.
        if (link(view, cut.last().number()).filter(last -> last.mark().equals(cut.last())).isEmpty()) {
            return false;
        }
        List<Carried> carried = new ArrayList<>();
        AuditLink last = collect(view, chain.dropped().number() + 1, cut, carried);
        return drop(chain.unchanged(), chain.dropped().number() + 1, last, chain.end(), carried,
                view.revision().value());
    }

    private boolean drop(List<Compare> conditions, long first, AuditLink last, AuditMark end, List<Carried> carried,
            long revision) {
        List<Operation> operations = new ArrayList<>();
        operations.add(new DeleteKeys(AuditKeys.entries(first, last.number())).withoutPrevious());
        operations.add(new PutKey(AuditKeys.ANCHOR, last.mark().write()).withoutPrevious());
        AuditMark mark = end;
        for (Carried one : carried) {
            AuditLink again = AuditLink.after(mark, one.revision(), one.entry().carriedOn(clock.instant()));
            operations.add(new PutKey(AuditKeys.entry(again.number()), again.write()).withoutPrevious());
            mark = again.mark();
        }
        AuditLink note = AuditLink.after(mark, revision, writer.own("audit.drop",
                Map.of("first", Long.toString(first), "last", Long.toString(last.number()), "lastHash", last.hash(),
                        "carriedOn", Integer.toString(carried.size()))));
        operations.add(new PutKey(AuditKeys.entry(note.number()), note.write()).withoutPrevious());
        operations.add(new PutKey(AuditKeys.HEAD, note.mark().write()).withoutPrevious());
        return Outcome.await(store.commit(new Txn(conditions, operations, List.of()))).succeeded();
    }

    /** Reads entries up to the cut or the transaction limit; returns the last one, and collects those to keep. */
    private AuditLink collect(ReadView view, long first, Cut cut, List<Carried> kept) {
        Instant oldest = oldest();
        int bytes = 0;
        Iterator<AuditLink> links = links(view, first, Math.min(cut.last().number(), first + DROPPED_AT_ONCE - 1))
                .iterator();
        AuditLink link = links.next();
        while (true) {
            AuditEntry entry = isKept(link, cut) ? link.entry() : null;
            if (entry != null && !entry.at().isBefore(oldest)) {
                kept.add(new Carried(link.revision(), entry));
                bytes += link.canonical().size();
            }
            if (kept.size() == CARRIED_AT_ONCE || bytes > MAX_CARRIED_BYTES || !links.hasNext()) {
                return link;
            }
            link = links.next();
        }
    }

    private static boolean isKept(AuditLink link, Cut cut) {
        return switch (cut.kept()) {
            case NONE -> false;
            case OF_ADMINS -> roleOfPerson(link).equals(Role.ADMIN.label());
            case OF_PEOPLE -> isPerson(roleOfPerson(link));
            case YOUNG -> true;
        };
    }

    /** Returns an empty text for the entry of an application, of a job, or of a program with a user's token. */
    private static String roleOfPerson(AuditLink link) {
        String role = AuditEntry.roleOfUser(link.canonical(), AuditCleaner::isMass);
        return isPerson(role) ? role : "";
    }

    /** High-volume actions of applications, which some sites run with a user's token. */
    private static boolean isMass(String action) {
        return action.equals("instance.register") || action.equals("instance.deregister") || action.startsWith("key.");
    }

    private static boolean isPerson(String role) {
        return !role.isEmpty() && !role.equals(Role.APPLICATION.label());
    }

    /** Decides what to drop. If the chain is too long, drops an extra tenth so that this runs seldom. */
    private Optional<Cut> cut(ReadView view) {
        Chain chain = Chain.of(view);
        Instant oldest = oldest();
        long first = chain.dropped().number() + 1;
        // The last entry stays, so that the chain has an end.
        long last = chain.end().number() - 1;
        if (first <= last && link(view, first).filter(link -> isOld(link, oldest)).isPresent()) {
            long old = links(view, first, last).takeWhile(link -> isOld(link, oldest)).count();
            return cut(view, first + old - 1, Kept.NONE);
        }
        long tooMany = chain.end().number() - chain.dropped().number() - policy.maxEntries();
        if (tooMany > 0) {
            Counted count = count(view, first, last);
            // What is carried forward must leave room, or the log would be rewritten all the time.
            Kept kept = count.ofPeople * 4 <= policy.maxEntries() * 3
                    ? Kept.OF_PEOPLE
                    : count.ofAdmins * 2 <= policy.maxEntries() ? Kept.OF_ADMINS : Kept.NONE;
            return cut(view, Math.min(last, first - 1 + tooMany + policy.maxEntries() / 10),
                    kept);
        }
        if (last - first > DROPPED_FOR_ROOM && tooLarge.getAsBoolean()) {
            // Entries of people, and then those of admins, go only if there are hardly any others.
            Counted count = count(view, first, last);
            long most = last - first - DROPPED_FOR_ROOM;
            return cut(view, first - 1 + DROPPED_FOR_ROOM,
                    count.ofPeople < most ? Kept.OF_PEOPLE : count.ofAdmins < most ? Kept.OF_ADMINS : Kept.NONE);
        }
        if (clock.instant().isBefore(nextLook)) {
            return Optional.empty();
        }
        OptionalLong outdated = links(view, first, last).filter(link -> isOld(link, oldest))
                .mapToLong(AuditLink::number).max();
        if (outdated.isPresent()) {
            return cut(view, outdated.getAsLong(), Kept.YOUNG);
        }
        nextLook = clock.instant().plus(BETWEEN_LOOKS);
        return Optional.empty();
    }

    /** A full log is counted after every tenth of new entries, so the counts of complete stretches are cached. */
    private Counted count(ReadView view, long first, long last) {
        counted.headMap(first).clear();
        Counted count = new Counted(AuditMark.START, 0, 0);
        for (long from = first; from <= last;) {
            long to = Math.min(last, Math.ceilDiv(from, READ_AT_ONCE) * READ_AT_ONCE);
            boolean isWhole = to - from + 1 == READ_AT_ONCE;
            AuditMark mark = link(view, to).map(AuditLink::mark).orElse(AuditMark.START);
            Counted known = isWhole ? counted.get(to) : null;
            if (known == null || !known.last().equals(mark)) {
                List<String> roles = links(view, from, to).map(AuditCleaner::roleOfPerson)
                        .filter(AuditCleaner::isPerson).toList();
                known = new Counted(mark, roles.size(), Collections.frequency(roles, Role.ADMIN.label()));
            }
            if (isWhole) {
                counted.put(to, known);
            }
            count = new Counted(mark, count.ofPeople + known.ofPeople, count.ofAdmins + known.ofAdmins);
            from = to + 1;
        }
        return count;
    }

    private static Optional<Cut> cut(ReadView view, long last, Kept kept) {
        return link(view, last).map(link -> new Cut(link.mark(), kept));
    }

    private Instant oldest() {
        return clock.instant().minus(policy.maxAge());
    }

    private static boolean isOld(AuditLink link, Instant oldest) {
        return link.entry().at().isBefore(oldest);
    }

    private static Optional<AuditLink> link(ReadView view, long number) {
        return view.find(AuditKeys.entry(number)).map(AuditLink::read);
    }

    /** Returns entries between two numbers, both included, read as they are needed. */
    private static Stream<AuditLink> links(ReadView view, long first, long last) {
        return LongStream.iterate(first, from -> from <= last, from -> from + READ_AT_ONCE).boxed()
                .flatMap(from -> view
                        .read(AuditKeys.entries(from, Math.min(last, from + READ_AT_ONCE - 1)), READ_AT_ONCE)
                        .keys().stream())
                .map(AuditLink::read);
    }

    static Compare unchanged(Key key, Optional<KeyValue> seen) {
        return Compare.unchanged(key, seen.orElse(null));
    }
}
