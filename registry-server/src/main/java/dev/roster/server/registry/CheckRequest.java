package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * How a check by HTTP asks. It has no body and no method that replaces or deletes: members send it from inside the network, for anybody
 * who may register. Values of headers may be credentials, so they are in no answer, error or log.
 *
 * @param method GET, HEAD, OPTIONS or POST
 * @param headers values by name, in the order of the names; to {@value #MAX_CHARACTERS} characters as they are sent
 */
public record CheckRequest(String method, Map<String, List<String>> headers) {

    /** What most servers accept of all headers together. */
    public static final int MAX_CHARACTERS = 8192;

    private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST");
    private static final Set<String> FRAMING = Set.of("connection", "content-length", "transfer-encoding", "upgrade");

    /** RFC 9110 sections 5.1 and 5.5. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
    private static final Pattern VALUE = Pattern.compile("[\\t -~]*");

    /** GET without further headers. */
    public static final CheckRequest PLAIN = new CheckRequest("GET", Map.of());

    /** Refuses what cannot be sent with {@link InvalidArgumentException}. Drops headers without a value. */
    public CheckRequest {
        if (!METHODS.contains(method)) {
            throw new InvalidArgumentException("checks.http.method", method, "one of " + String.join(", ", METHODS));
        }
        Map<String, List<String>> copy = new TreeMap<>();
        long characters = 0;
        for (Map.Entry<String, List<String>> header : headers.entrySet()) {
            for (String value : header.getValue()) {
                characters += (header.getKey() + ": " + value + "\r\n").length();
                check(header.getKey(), value, characters);
                copy.computeIfAbsent(header.getKey(), _ -> new ArrayList<>()).add(value);
            }
        }
        copy.replaceAll((_, values) -> List.copyOf(values));
        headers = Collections.unmodifiableMap(copy);
    }

    @Override
    public String toString() {
        return method + " with the headers " + headers.keySet();
    }

    private static void check(String name, String value, long charactersSoFar) {
        if (charactersSoFar > MAX_CHARACTERS) {
            throw new InvalidArgumentException("checks.http.headers", "too long",
                    "at most " + MAX_CHARACTERS + " characters in all");
        }
        if (!NAME.matcher(name).matches() || FRAMING.contains(ForeignNames.fold(name))) {
            throw new InvalidArgumentException("checks.http.headers", name,
                    "the name of a header other than Connection, Content-Length, Transfer-Encoding and Upgrade");
        }
        if (!VALUE.matcher(value).matches()) {
            throw new InvalidArgumentException("checks.http.headers." + name, "(hidden)",
                    "one line of ASCII characters");
        }
    }
}
