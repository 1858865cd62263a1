package dev.roster.api.cluster;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's resource usage and limits.
 *
 * @param member its id
 * @param behind revisions that the leader has applied and it has not; null if no leader has reported its own. Members
 *     are asked at about the same time, so a few are usual while clients write
 * @param heapBytes heap in use, garbage included
 * @param maxHeapBytes the maximum heap size
 * @param diskFreeBytes free space on the disk of its log
 * @param diskFull whether that is so little that it rejects new data
 * @param stateBytes memory that keys, values and leases take
 * @param maxStateBytes the size of the state from which it rejects new data
 * @param streams open streams of changes
 * @param maxStreams the number of streams from which it rejects new ones
 * @param missingMasterKeys ids of the master keys that stored secrets need and it lacks
 * @param keyServiceFailure why a key management service fails for one of them, or null
 */
public record MemberUsage(String member, @Nullable Long behind, long heapBytes, long maxHeapBytes, long diskFreeBytes,
        boolean diskFull, long stateBytes, long maxStateBytes, long streams, long maxStreams,
        @Nullable List<String> missingMasterKeys, @Nullable String keyServiceFailure) {

    /** Returns whether it is known to lack a master key that stored secrets need. */
    public boolean lacksMasterKey() {
        return missingMasterKeys != null && !missingMasterKeys.isEmpty();
    }
}
