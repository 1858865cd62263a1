package dev.roster.server.store;

import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.StoreException.InvalidCommandException;
import java.util.Comparator;

/**
 * A range query with filters, order, limit and projection, like etcd v3's {@code Range}. A query scans its entire range
 * in order to count the keys; {@link ReadView#read} is cheaper for paging in key order without a count.
 *
 * <p>Bounds are applied first, then the order, then the limit.
 *
 * @param limit maximum number of keys, 1 or more
 * @param order the sort order; ties are in key order
 * @param detail what to return of each key
 * @param modified filter on the revision of the last write
 * @param created filter on the revision of creation
 */
public record KeyQuery(KeyRange range, int limit, Order order, Detail detail, Bounds modified, Bounds created) {

    /** The field to sort by. */
    public enum Field {
        KEY, VERSION, CREATED, MODIFIED, VALUE
    }

    /** A sort order. */
    public record Order(Field field, boolean descending) {

        /** The order of the keys themselves. */
        public static final Order BY_KEY = new Order(Field.KEY, false);

        /** Returns a comparator on the field alone. */
        public Comparator<KeyValue> comparator() {
            Comparator<KeyValue> ascending = switch (field) {
                case KEY -> Comparator.comparing(KeyValue::key);
                case VERSION -> Comparator.comparingLong(KeyValue::version);
                case CREATED -> Comparator.comparing(KeyValue::created);
                case MODIFIED -> Comparator.comparing(KeyValue::modified);
                case VALUE -> Comparator.comparing(KeyValue::value);
            };
            return descending ? ascending.reversed() : ascending;
        }
    }

    /** What to return of each key. */
    public enum Detail {

        /** All of it. */
        WHOLE,

        /** All but the value, which is empty. */
        WITHOUT_VALUE,

        /** Nothing but the number of keys. */
        COUNT
    }

    /**
     * Revisions, from one to another, both inclusive.
     *
     * @param least 0 or more
     * @param most 0 or more; less than {@code least} means none
     */
    public record Bounds(long least, long most) {

        /** Any revision. */
        public static final Bounds ANY = new Bounds(0, Long.MAX_VALUE);

        public Bounds {
            if (least < 0) {
                throw new InvalidCommandException("least", least, "0 or more");
            }
            if (most < 0) {
                throw new InvalidCommandException("most", most, "0 or more");
            }
        }

        public boolean contain(Revision revision) {
            return revision.value() >= least && revision.value() <= most;
        }
    }

    public KeyQuery {
        ReadKeys.checkLimit(limit);
    }

    /** Asks for all keys of a range, whole and in key order. */
    public static KeyQuery of(KeyRange range) {
        return new KeyQuery(range, Integer.MAX_VALUE, Order.BY_KEY, Detail.WHOLE, Bounds.ANY, Bounds.ANY);
    }

    /** Returns a copy with a limit. */
    public KeyQuery limit(int most) {
        return new KeyQuery(range, most, order, detail, modified, created);
    }

    /** Returns a copy that sorts in ascending order. */
    public KeyQuery ascending(Field field) {
        return new KeyQuery(range, limit, new Order(field, false), detail, modified, created);
    }

    /** Returns a copy that sorts in descending order. */
    public KeyQuery descending(Field field) {
        return new KeyQuery(range, limit, new Order(field, true), detail, modified, created);
    }

    /** Returns a copy with another level of detail. */
    public KeyQuery detail(Detail wanted) {
        return new KeyQuery(range, limit, order, wanted, modified, created);
    }

    /** Returns a copy that filters on the revision of the last write; both bounds are inclusive. */
    public KeyQuery modified(long least, long most) {
        return new KeyQuery(range, limit, order, detail, new Bounds(least, most), created);
    }

    /** Returns a copy that filters on the revision of creation; both bounds are inclusive. */
    public KeyQuery created(long least, long most) {
        return new KeyQuery(range, limit, order, detail, modified, new Bounds(least, most));
    }

    /** Returns a copy for another range. */
    public KeyQuery in(KeyRange other) {
        return new KeyQuery(other, limit, order, detail, modified, created);
    }
}
