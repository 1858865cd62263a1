package dev.roster.server.store.raft.lease;

import java.util.List;
import java.util.stream.Stream;

/**
 * A hashed timing wheel: scheduling, moving and cancelling a timer take constant time, and so does passing a slot,
 * however many timers it has. A timer can come out early, by less than a slot or by whole turns; the caller then
 * schedules it again. Times are nanoseconds since the wheel was created. Not thread-safe.
 */
final class TimingWheel {

    /** A slot is 67 ms, and a turn about nine minutes. */
    private static final int SLOT_BITS = 26;
    private static final int SLOTS = 8192;

    private final List<Node> slots = Stream.generate(Node::new).limit(SLOTS).toList();
    private long position;

    /** Schedules or moves a timer, for a time not before that of the last {@link #advance}. */
    void schedule(Node timer, long nanos) {
        slot(nanos >> SLOT_BITS).add(timer);
    }

    /** Moves all timers that may be due to a list. */
    void advance(long now, Node due) {
        long target = now >> SLOT_BITS;
        for (long slot = Math.max(position, target - SLOTS + 1); slot <= target; slot++) {
            due.takeAll(slot(slot));
        }
        position = target;
    }

    private Node slot(long number) {
        return slots.get(Math.floorMod(number, SLOTS));
    }

    /** The head or an element of a circular, doubly linked list. An element is in at most one list. */
    static class Node {
        private Node previous = this;
        private Node next = this;

        /** Returns the first element, or the head itself if the list is empty. */
        final Node first() {
            return next;
        }

        /** Returns the elements of this list, which must not change meanwhile. */
        final Stream<Node> members() {
            return Stream.iterate(next, node -> !node.equals(this), node -> node.next);
        }

        /** Moves an element to the end of this list. */
        final void add(Node element) {
            element.unlink();
            link(previous, element);
            link(element, this);
        }

        /** Moves all elements of another list to the end of this one. */
        final void takeAll(Node list) {
            if (!list.next.equals(list)) {
                link(previous, list.next);
                link(list.previous, this);
                link(list, list);
            }
        }

        final void unlink() {
            link(previous, next);
            link(this, this);
        }

        private static void link(Node left, Node right) {
            left.next = right;
            right.previous = left;
        }
    }
}
