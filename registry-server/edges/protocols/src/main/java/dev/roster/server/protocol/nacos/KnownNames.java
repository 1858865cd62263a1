package dev.roster.server.protocol.nacos;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The names that the client of a fuzzy watch knows, and the changes yet to be sent to it. Not thread-safe. */
public final class KnownNames {
    private static final int NAMES_PER_PUSH = 200;

    /** About what a name takes beside its characters. */
    private static final long NAME_BYTES = 100;

    private final Set<String> told;
    private final Deque<String> differing = new ArrayDeque<>();
    private final LongConsumer growth;
    private long heldBytes;

    /** An added or removed name. */
    public record Change(String name, boolean added) {}

    /**
     * Starts with the names that the client reports.
     *
     * @param growth receives each change of memory use in bytes; negative when it shrinks
     */
    public KnownNames(Collection<String> told, LongConsumer growth) {
        this.told = new HashSet<>(told);
        this.growth = growth;
        count();
    }

    /** Computes the changes against the current names. */
    public void compareWith(Set<String> present) {
        differing.clear();
        told.stream().filter(name -> !present.contains(name)).forEach(differing::add);
        present.stream().filter(name -> !told.contains(name)).forEach(differing::add);
        count();
    }

    /** Tells whether no change is left. */
    public boolean areCurrent() {
        return differing.isEmpty();
    }

    /** Returns the next change, which then counts as sent. There must be one. */
    public Change takeOne() {
        String name = differing.remove();
        boolean added = told.add(name);
        if (!added) {
            told.remove(name);
        }
        return new Change(name, added);
    }

    /** Takes as many changes as fit in a push. */
    public List<Change> takeSome() {
        return Stream.generate(this::takeOne).limit(Math.min(differing.size(), NAMES_PER_PUSH)).toList();
    }

    /** Forgets all names, and releases their memory. */
    public void clear() {
        told.clear();
        compareWith(Set.of());
    }

    private void count() {
        long before = heldBytes;
        heldBytes = Stream.concat(told.stream(), differing.stream()).mapToLong(name -> NAME_BYTES + 2L * name.length())
                .sum();
        growth.accept(heldBytes - before);
    }
}
