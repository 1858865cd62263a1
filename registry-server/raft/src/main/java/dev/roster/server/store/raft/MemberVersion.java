package dev.roster.server.store.raft;

import dev.roster.server.store.DataVersion;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a member reports.
 *
 * @param program the program version, null if unknown
 * @param knows the newest data version that it can read
 * @param oneWayMessages whether it understands one-way proposals and commit notices
 * @param namesItsCalls whether it calls its leader every second, with its name; see {@code LeaderCallers}
 */
public record MemberVersion(@Nullable String program, DataVersion knows, boolean oneWayMessages,
        boolean namesItsCalls) {

    /** This program, with its program version unknown. */
    public static final MemberVersion UNNAMED = new MemberVersion(null, DataVersion.NEWEST);

    private static final String ONE_WAY = "one-way";
    private static final String NAMED_CALLS = "named-calls";

    /** Creates the report of a member that understands all messages of this program. */
    public MemberVersion(@Nullable String program, DataVersion knows) {
        this(program, knows, true, true);
    }

    /** Encodes a line each for the data version, the program version and the two flags. Readers ignore lines that later versions add. */
    public byte[] toBytes() {
        return (knows.number() + "\n" + (program == null ? "" : program) + "\n" + (oneWayMessages ? ONE_WAY : "")
                + "\n" + (namesItsCalls ? NAMED_CALLS : "") + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Decodes another member's report; fails if it is malformed. */
    public static MemberVersion of(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        String program = lines.length > 1 ? lines[1] : "";
        return new MemberVersion(program.isEmpty() ? null : program, new DataVersion(Integer.parseInt(lines[0])),
                lines.length > 2 && lines[2].equals(ONE_WAY), lines.length > 3 && lines[3].equals(NAMED_CALLS));
    }
}
