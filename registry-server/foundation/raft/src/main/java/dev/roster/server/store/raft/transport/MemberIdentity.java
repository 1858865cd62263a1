package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.MemberAddress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What both ends of a connection report about themselves. Later versions may append fields, which this one ignores.
 *
 * @param member its id and the address that it advertises
 * @param cluster null while it has not joined one
 */
record MemberIdentity(MemberAddress member, @Nullable UUID cluster) {

    /** Not scoped by cluster. */
    static final String SUBJECT = "member/identity";

    private static final byte FORMAT = 1;

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeUTF(member.id());
            out.writeUTF(member.host());
            out.writeShort(member.port());
            out.writeBoolean(cluster != null);
            if (cluster != null) {
                out.writeLong(cluster.getMostSignificantBits());
                out.writeLong(cluster.getLeastSignificantBits());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is truncated or of another format
     */
    static MemberIdentity decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte format = in.readByte();
            if (format != FORMAT) {
                throw new IllegalArgumentException("identity of unknown format " + format);
            }
            MemberAddress member = new MemberAddress(in.readUTF(), in.readUTF(), in.readUnsignedShort());
            return new MemberIdentity(member, in.readBoolean() ? new UUID(in.readLong(), in.readLong()) : null);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed identity of " + bytes.length + " bytes", e);
        }
    }
}
