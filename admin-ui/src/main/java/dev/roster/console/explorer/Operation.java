package dev.roster.console.explorer;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operation of the API.
 *
 * @param path with variables in braces
 * @param body null if it takes none
 */
public record Operation(String id, String tag, String method, String path, String summary, String description,
        List<Parameter> parameters, @Nullable Content body, List<Response> responses) {
    static final String JSON = "application/json";
    static final String BYTES = "application/octet-stream";

    /** A parameter in the path, the query or a header. */
    public record Parameter(String name, String in, boolean required, String description, Schema schema,
            String example) {

        /** Returns the name of its form field. */
        public String field() {
            return in + "." + name;
        }
    }

    /** A body in one media type: JSON, if there is a choice. */
    public record Content(String mediaType, Schema schema, String example) {}

    /** A documented response. */
    public record Response(String status, String description, @Nullable Content content) {}

    public boolean reads() {
        return method.equals("GET");
    }

    public boolean takesJson() {
        return body != null && body.mediaType().equals(JSON);
    }

    /** Files and streams do not fit into a page, and sessions are for the console itself to manage. */
    public boolean sendable() {
        return (body == null || takesJson()) && Set.of(JSON, "application/yaml").contains(produces())
                && Set.of("GET", "PUT", "POST", "DELETE").contains(method) && path.startsWith(ApiRequest.BASE + "/")
                && !path.startsWith(ApiRequest.BASE + "/console-session");
    }

    String produces() {
        return responses.stream().filter(response -> response.status().startsWith("2"))
                .flatMap(response -> Stream.ofNullable(response.content())).map(Content::mediaType).findFirst()
                .orElse(JSON);
    }

    boolean matches(String words) {
        String text = String.join(" ", id, tag, method, path, summary).toLowerCase(Locale.ROOT);
        return Stream.of(words.toLowerCase(Locale.ROOT).split(" ", -1)).allMatch(text::contains);
    }
}
