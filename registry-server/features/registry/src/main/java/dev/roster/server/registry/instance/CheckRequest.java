package dev.roster.server.registry.instance;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.name.ForeignNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The request of an HTTP check. It has no body and no method that replaces or deletes, because members send it from
 * inside the network for any client that may register. Header values may be credentials, so they never appear in
 * responses, errors or logs.
 *
 * @param method GET, HEAD, OPTIONS or POST
 * @param headers values sorted by name; up to {@value #MAX_CHARACTERS} characters on the wire
 */
public record CheckRequest(String method, Map<String, List<String>> headers) {

    /** The total header size that most servers accept. */
    public static final int MAX_CHARACTERS = 8192;

    private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST");
    private static final Set<String> FRAMING = Set.of("connection", "content-length", "transfer-encoding", "upgrade");

    /** RFC 9110 sections 5.1 and 5.5. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
    private static final Pattern VALUE = Pattern.compile("[\\t -~]*");

    /** GET without further headers. */
    public static final CheckRequest PLAIN = new CheckRequest("GET", Map.of());

    /** Rejects an invalid request with {@link InvalidArgumentException}. Drops headers without a value. */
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
