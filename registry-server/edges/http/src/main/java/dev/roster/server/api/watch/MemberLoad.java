package dev.roster.server.api.watch;

import java.nio.charset.StandardCharsets;

/**
 * The streams of one member, as it reports them to the others.
 *
 * @param url where clients reach it directly; empty if it advertises none
 */
record MemberLoad(String member, long streams, long limit, String url) {

    byte[] encode() {
        return (streams + "\n" + limit + "\n" + url).getBytes(StandardCharsets.UTF_8);
    }

    /** Ignores lines that later versions add, and throws if the response is malformed. */
    static MemberLoad decode(String member, byte[] response) {
        String[] lines = new String(response, StandardCharsets.UTF_8).split("\n", -1);
        return new MemberLoad(member, Long.parseLong(lines[0]), Long.parseLong(lines[1]), lines[2]);
    }
}
