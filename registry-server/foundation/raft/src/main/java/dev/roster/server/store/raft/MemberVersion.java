package dev.roster.server.store.raft;

import dev.roster.server.store.DataVersion;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a member reports.
 *
 * @param program the program version, null if unknown
 * @param knows the newest data version that it can read
 */
public record MemberVersion(@Nullable String program, DataVersion knows) {

    /** This program, with its program version unknown. */
    public static final MemberVersion UNNAMED = new MemberVersion(null, DataVersion.NEWEST);

    /** The previous release sends its faster messages only to members that list them. */
    private static final String MESSAGES = "one-way\nnamed-calls\n";

    /** Encodes a line each for the data version and the program version. Readers ignore lines that they do not know. */
    public byte[] toBytes() {
        return (knows.number() + "\n" + (program == null ? "" : program) + "\n" + MESSAGES)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Decodes another member's report; fails if it is malformed. */
    public static MemberVersion of(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        String program = lines.length > 1 ? lines[1] : "";
        return new MemberVersion(program.isEmpty() ? null : program, new DataVersion(Integer.parseInt(lines[0])));
    }
}
