package dev.roster.server.store.raft.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The status that a member reports to a peer.
 *
 * @param hasData whether it has entries or a snapshot
 * @param proposal the id that it would give to a new cluster. One that has data sends the asker's instead, if they founded
 *     the cluster together
 * @param cluster its cluster id, null until it has joined one
 * @param configuration log index of its current member list; 0 for the initial list, and for one that is not known to
 *     be committed and may be rolled back
 * @param asker the role of the requesting member in that list
 */
public record PeerStatus(boolean hasData, UUID proposal, @Nullable UUID cluster, long configuration, Role asker) {

    /** The role of a member in a member list. */
    public enum Role {
        UNKNOWN(0), LEARNER(1), VOTER(2), REPLICA(3);

        private final byte code;

        Role(int code) {
            this.code = (byte) code;
        }

        private static Role of(byte code) {
            return Arrays.stream(values()).filter(role -> role.code == code).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("role " + code));
        }
    }

    private static final byte VERSION = 1;
    private static final int BYTES = 2 + 4 * Long.BYTES + Long.BYTES + 1;
    private static final UUID NONE = new UUID(0, 0);

    public byte[] encode() {
        UUID joined = cluster == null ? NONE : cluster;
        return ByteBuffer.allocate(BYTES).put(VERSION).put((byte) (hasData ? 1 : 0))
                .putLong(proposal.getMostSignificantBits()).putLong(proposal.getLeastSignificantBits())
                .putLong(joined.getMostSignificantBits()).putLong(joined.getLeastSignificantBits())
                .putLong(configuration).put(asker.code).array();
    }

    /**
     * Decodes a peer's status.
     *
     * @throws IllegalArgumentException if it has another format
     */
    public static PeerStatus decode(byte[] said) {
        if (said.length != BYTES || said[0] != VERSION) {
            throw new IllegalArgumentException("standing of " + said.length + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.wrap(said, 1, BYTES - 1);
        boolean hasData = buffer.get() == 1;
        UUID proposal = new UUID(buffer.getLong(), buffer.getLong());
        UUID joined = new UUID(buffer.getLong(), buffer.getLong());
        return new PeerStatus(hasData, proposal, joined.equals(NONE) ? null : joined, buffer.getLong(),
                Role.of(buffer.get()));
    }
}
