package dev.roster.server.store.state;

import dev.roster.server.store.ChunkWriter;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Revision;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents at one moment. It is written as the state at the oldest revision that was kept then, followed by the
 * changes since, so that each kept value is written once and the order of changes within a revision is not lost.
 *
 * <p>Creating one is cheap: nothing is copied but the list of leases. Later commands do not disturb it, for they only
 * add versions, which it skips, and {@link Contents#prune} leaves alone what it needs until it is written.
 */
final class KeySpaceImage implements StateImage {

    /** "RSTI": Roster state image. */
    static final int MAGIC = 0x52535449;

    /** Newest record version. An image uses the oldest version that can represent it. */
    static final int FORMAT = 3;

    static final int BEGIN = 1;
    static final int LEASE = 2;
    static final int KEY = 3;
    static final int REVISION = 4;
    static final int PUT = 5;
    static final int DELETE = 6;
    static final int END = 7;

    /** Since version 2. */
    static final int JUDGING_TERM = 8;

    /** Since version 3. */
    static final int DATA_VERSION = 9;

    private final Contents contents;
    private final Revision revision;
    private final Revision oldest;
    private final List<Lease> leases;
    private final long judgingTerm;
    private final DataVersion dataVersion;
    private volatile boolean written;

    KeySpaceImage(Contents contents) {
        this.contents = contents;
        this.revision = contents.revision();
        this.oldest = contents.oldest();
        this.leases = contents.leases.all();
        this.judgingTerm = contents.judgingTerm();
        this.dataVersion = contents.dataVersion();
    }

    @Override
    public Revision revision() {
        return revision;
    }

    @Override
    public DataVersion dataVersion() {
        return dataVersion;
    }

    Revision oldest() {
        return oldest;
    }

    /** Returns whether the image has been written, so that it no longer pins history. */
    boolean written() {
        return written;
    }

    @Override
    public void writeTo(DataOutput output) throws IOException {
        if (written) {
            throw new IllegalStateException("an image is written once");
        }
        try {
            ChunkWriter chunks = new ChunkWriter(output, MAGIC, format());
            chunks.record(out -> out.octet(BEGIN).number(oldest.value()).number(revision.value()));
            if (judgingTerm > 0) {
                chunks.record(out -> out.octet(JUDGING_TERM).number(judgingTerm));
            }
            if (dataVersion.isAfter(DataVersion.FIRST)) {
                chunks.record(out -> out.octet(DATA_VERSION).number(dataVersion.number()));
            }
            writeLeases(chunks);
            long keys = writeKeys(chunks);
            writeChanges(chunks);
            chunks.record(out -> out.octet(END).number(leases.size()).number(keys));
            chunks.end();
        } finally {
            written = true;
        }
    }

    private int format() {
        if (dataVersion.isAfter(DataVersion.FIRST)) {
            return FORMAT;
        }
        return judgingTerm == 0 ? 1 : 2;
    }

    private void writeLeases(ChunkWriter chunks) throws IOException {
        leases.sort(Comparator.comparingLong(lease -> lease.id().value()));
        for (Lease lease : leases) {
            chunks.record(out -> out.octet(LEASE).fixed(lease.id().value()).duration(lease.ttl()));
        }
    }

    private long writeKeys(ChunkWriter chunks) throws IOException {
        long keys = 0;
        for (KeyChain chain : contents.keys.all()) {
            @Nullable
            KeyValue key = chain.at(oldest.value());
            if (key != null) {
                keys++;
                chunks.record(out -> {
                    out.octet(KEY);
                    chunks.keyAndValue(key.key(), key.value());
                    out.number(key.created().value());
                    out.number(key.modified().value()).number(key.version()).fixed(key.lease().value());
                });
            }
        }
        return keys;
    }

    private void writeChanges(ChunkWriter chunks) throws IOException {
        for (long at = oldest.value() + 1; at <= revision.value(); at++) {
            chunks.record(out -> out.octet(REVISION));
            for (Version change = contents.history.first(at); change != null; change = change.next) {
                writeChange(chunks, change.key, change.current);
            }
        }
    }

    private static void writeChange(ChunkWriter chunks, Key key, @Nullable KeyValue current) throws IOException {
        if (current == null) {
            chunks.record(out -> out.octet(DELETE).key(key));
        } else {
            chunks.record(out -> {
                out.octet(PUT);
                chunks.keyAndValue(key, current.value());
                out.fixed(current.lease().value());
            });
        }
    }
}
