package dev.roster.system.etcd;

import dev.roster.system.etcd.Etcdctl.Printed;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What was asked of one server and what it answered, as a text that is equal for servers that behave alike. It hides the
 * server's address and the numbers in headers of version 3, and gives each revision of a key as its rank among those in the
 * text. All else that may differ, a script has to {@linkplain #mask mask}.
 */
final class Transcript implements AutoCloseable {

    private static final Pattern REVISION = Pattern.compile(
            "(\"(?:create_revision|mod_revision|compact_revision|rev|CreateRevision|ModRevision|CompactRevision)\" ?: ?\"?)([1-9]\\d*)");

    private final Side side;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> masks = new LinkedHashMap<>();
    private final List<Etcdctl> started = new ArrayList<>();

    Transcript(Side side) {
        this.side = side;
        mask(Pattern.quote(side.endpoint().getAuthority()), "<address>");
        mask("(\"(?:cluster_id|member_id|revision|raft_term|ClusterID|MemberID|Revision|RaftTerm)\" ?: ?\"?)[1-9]\\d*",
                "$1<n>");
    }

    /** Returns the server, for what is not to be recorded. */
    Side side() {
        return side;
    }

    /** Runs {@code etcdctl}, and records the line, the output and the exit code. */
    Printed ctl(String line) {
        return note(start(line).finish());
    }

    /** Runs {@code etcdctl} with this standard input. */
    Printed ctl(String line, String input) {
        return note(start(line).type(input).finish());
    }

    /** Runs {@code etcdctl} for version 2 of the API. */
    Printed ctl2(String line) {
        return note(start2(line).finish());
    }

    /** Starts {@code etcdctl}, and records the line alone. It ends with the script at the latest. */
    Etcdctl start(String line) {
        return start(3, line);
    }

    private Etcdctl start(int api, String line) {
        note("$ etcdctl " + line);
        started.add(Etcdctl.start(side, api, line));
        return started.getLast();
    }

    Etcdctl start2(String line) {
        return start(2, line);
    }

    /** Asks as {@link Side#http} does, and records the request, the status, the type of the content, and the body. */
    HttpResponse<String> http(String method, String path, String body, String... headers) {
        note("$ " + method + " " + path + " " + body);
        HttpResponse<String> answer = side.http(method, path, body, headers);
        note(answer.statusCode() + " " + answer.headers().firstValue("Content-Type").orElse("") + "\n" + answer.body());
        return answer;
    }

    /** Records anything. */
    <T> T note(T seen) {
        text.append(seen).append('\n');
        return seen;
    }

    /** Replaces all matches in the whole text, also in what is recorded already. */
    void mask(String regex, String replacement) {
        masks.put(regex, replacement);
    }

    /** Hides an id that the server has chosen behind a name, and returns the id. */
    String name(String name, String id) {
        mask("\\b" + Pattern.quote(id) + "\\b", "<" + name + ">");
        return id;
    }

    /** Returns each request with what was recorded after it. */
    List<String> steps() {
        String masked = text.toString();
        for (Map.Entry<String, String> mask : masks.entrySet()) {
            masked = masked.replaceAll(mask.getKey(), mask.getValue());
        }
        List<Long> revisions = REVISION.matcher(masked).results().map(found -> Long.valueOf(found.group(2))).distinct()
                .sorted().toList();
        String ranked = REVISION.matcher(masked)
                .replaceAll(found -> "$1<r" + revisions.indexOf(Long.valueOf(found.group(2))) + ">");
        return List.of(ranked.split("(?m)^(?=\\$ )", -1));
    }

    @Override
    public void close() {
        started.forEach(Etcdctl::close);
    }
}
