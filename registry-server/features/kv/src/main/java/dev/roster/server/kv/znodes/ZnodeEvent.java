package dev.roster.server.kv.znodes;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A watch event.
 *
 * @param acl of the znode at that time
 */
public record ZnodeEvent(long zxid, Type type, String path, Acl acl) {

    /** What has happened to the znode. */
    public enum Type {
        CREATED, DELETED, DATA, CHILDREN
    }

    /** Returns an upper bound on its stored size. */
    public int weight() {
        return 16 + Paths.bytesOf(path) + acl.weight();
    }

    static Value encode(List<ZnodeEvent> journal) {
        ValueWriter out = new ValueWriter(Layout.VERSION).count(journal.size());
        journal.forEach(event -> event.acl.writeTo(out.number(event.zxid).choice(event.type).text(event.path)));
        return out.toValue();
    }

    static List<ZnodeEvent> decode(KeyValue journal) {
        ValueReader in = new ValueReader(journal.value(), Layout.VERSION);
        return IntStream.range(0, in.count("events"))
                .mapToObj(_ -> new ZnodeEvent(Zxid.resolve(in.number("zxid"), journal.modified()),
                        in.choice("type", Type.class), in.text("path"), Acl.read(in)))
                .toList();
    }
}
