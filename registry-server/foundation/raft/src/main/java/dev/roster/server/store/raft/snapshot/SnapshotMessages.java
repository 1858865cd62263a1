package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import io.atomix.cluster.MemberId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages with which a member gets a state file. */
public final class SnapshotMessages {

    /** An {@link Offer}. The response is the number of pieces received so far, or {@link #INSTALLED} or {@link #REJECTED}. */
    public static final String OFFER = "snapshot-offer";

    /** A {@link Hold}. The response is a {@link Catalog}. */
    public static final String HOLD = "snapshot-hold";

    /** A {@link PieceRequest}. The response is the piece, or empty if the member cannot supply it. */
    public static final String PIECE = "snapshot-piece";

    /** The member durably has everything before the leader's log. */
    public static final long INSTALLED = -1;

    /** The member is in a later term, or is not running. */
    public static final long REJECTED = -2;

    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int FORMAT = 1;

    private SnapshotMessages() {}

    public static byte[] encodeProgress(long progress) {
        return new ValueWriter(FORMAT).number(progress).toBytes();
    }

    public static long decodeProgress(byte[] bytes) {
        return new ValueReader(bytes, FORMAT).number("progress");
    }

    /**
     * A leader's request to install a snapshot of any member.
     *
     * @param oldest the lowest index from which the leader's log continues
     * @param newest the highest index for which the member has been sent the list of members
     * @param committed the last entry that the leader knows to be committed; another member may know more
     */
    public record Offer(long term, MemberId leader, long oldest, long newest, long committed) {

        public byte[] encode() {
            return new ValueWriter(FORMAT).number(term).text(leader.id()).number(oldest).number(newest)
                    .number(committed).toBytes();
        }

        public static Offer decode(byte[] bytes) {
            ValueReader in = new ValueReader(bytes, FORMAT);
            return new Offer(in.number("term"), MemberId.from(in.text("leader")), in.number("oldest"),
                    in.number("newest"), in.number("committed"));
        }
    }

    /** See {@code SnapshotRetention.hold}. */
    public record Hold(String member, long index) {

        public byte[] encode() {
            return new ValueWriter(FORMAT).text(member).number(index).toBytes();
        }

        public static Hold decode(byte[] bytes) {
            ValueReader in = new ValueReader(bytes, FORMAT);
            return new Hold(in.text("member"), in.number("index"));
        }
    }

    /** The names of the state files that a member serves, and its current snapshot if that is one of them. */
    public record Catalog(List<String> files, @Nullable SnapshotHead current) {

        public boolean suits(Offer offer) {
            return current != null && current.manifest().index() >= offer.oldest()
                    && current.manifest().index() <= offer.newest();
        }

        public byte[] encode() {
            return new ValueWriter(FORMAT).texts(files).bytes(current == null ? new byte[0] : current.content())
                    .toBytes();
        }

        public static Catalog decode(byte[] bytes) {
            ValueReader in = new ValueReader(bytes, FORMAT);
            List<String> files = in.texts("files");
            byte[] current = in.bytes("current");
            return new Catalog(files, current.length == 0 ? null : SnapshotHead.of(current));
        }
    }

    public record PieceRequest(String file, int piece) {

        public byte[] encode() {
            return new ValueWriter(FORMAT).text(file).number(piece).toBytes();
        }

        public static PieceRequest decode(byte[] bytes) {
            ValueReader in = new ValueReader(bytes, FORMAT);
            return new PieceRequest(in.text("file"), Math.toIntExact(in.number("piece")));
        }
    }
}
