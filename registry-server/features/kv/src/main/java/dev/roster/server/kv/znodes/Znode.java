package dev.roster.server.kv.znodes;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;

/** A znode's metadata. Times are epoch milliseconds, by the writing member's clock. */
public record Znode(Birth birth, Content content, Children children, Acl acl, int aclVersion) {

    /** What ends a znode, besides a deletion. */
    public enum Kind {
        /** Nothing. */
        PERSISTENT,
        /** The end of its session. */
        EPHEMERAL,
        /** The loss of its last child. */
        CONTAINER,
        /** A time without a write, once it has no children. */
        TTL
    }

    /**
     * The properties fixed at creation.
     *
     * @param owner the session of an ephemeral znode, else 0
     */
    public record Birth(long zxid, long time, Kind kind, long owner, long ttlMillis) {}

    /**
     * The last write of the data.
     *
     * @param length -1 for null, which clients distinguish from empty data
     * @param vouched see {@link Znodes.Vouching}
     */
    public record Content(long zxid, long time, int version, int length, boolean vouched) {}

    /**
     * The last change of the children.
     *
     * @param created how many there ever were: the number of the next sequential one
     */
    public record Children(long zxid, int created, int count) {

        /** Returns the number of creations and deletions. */
        public int version() {
            return 2 * created - count;
        }
    }

    static Znode builtIn(int children, Acl acl) {
        return new Znode(new Birth(0, 0, Kind.PERSISTENT, 0, 0), new Content(0, 0, 0, 0, false),
                new Children(0, 0, children), acl, 0);
    }

    Znode with(Content written) {
        return new Znode(birth, written, children, acl, aclVersion);
    }

    Znode with(Acl set) {
        return new Znode(birth, content, children, set, aclVersion + 1);
    }

    Znode withChildAdded(long zxid) {
        return new Znode(birth, content, new Children(zxid, children.created + 1, children.count + 1), acl, aclVersion);
    }

    Znode withChildRemoved(long zxid) {
        return new Znode(birth, content, new Children(zxid, children.created, children.count - 1), acl, aclVersion);
    }

    /** Returns whether it is an emptied container or an expired TTL znode. */
    boolean isSpent(long now) {
        return children.count == 0 && switch (birth.kind) {
            case CONTAINER -> children.created != 0;
            case TTL -> now - content.time > birth.ttlMillis;
            case PERSISTENT, EPHEMERAL -> false;
        };
    }

    Znode resolved(Revision written) {
        return new Znode(
                new Birth(Zxid.resolve(birth.zxid, written), birth.time, birth.kind, birth.owner, birth.ttlMillis),
                new Content(Zxid.resolve(content.zxid, written), content.time, content.version, content.length,
                        content.vouched),
                new Children(Zxid.resolve(children.zxid, written), children.created, children.count), acl, aclVersion);
    }

    Value encode() {
        ValueWriter out = new ValueWriter(Layout.VERSION);
        out.number(birth.zxid).number(birth.time).choice(birth.kind).number(birth.owner).number(birth.ttlMillis);
        out.number(content.zxid).number(content.time).number(content.version).number(content.length)
                .flag(content.vouched);
        out.number(children.zxid).number(children.created).number(children.count);
        return acl.writeTo(out).number(aclVersion).toValue();
    }

    static Znode decode(KeyValue stored) {
        ValueReader in = new ValueReader(stored.value(), Layout.VERSION);
        return new Znode(
                new Birth(in.number("czxid"), in.number("ctime"), in.choice("kind", Kind.class), in.number("owner"),
                        in.number("ttl")),
                new Content(in.number("mzxid"), in.number("mtime"), (int) in.number("version"),
                        (int) in.number("length"), in.flag("vouched")),
                new Children(in.number("pzxid"), (int) in.number("created"), (int) in.number("children")),
                Acl.read(in), (int) in.number("aversion")).resolved(stored.modified());
    }
}
