package dev.roster.console.changes;

import dev.roster.api.config.ReplacementPreview;
import dev.roster.api.config.ReplacementRequest;
import dev.roster.api.config.TextEditRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts one text in the place of another, within values.
 *
 * @param value what is looked for
 * @param with null until the user has said it; may be empty
 * @param inside whether also within a longer word or number, as {@code 10.0.0.1} is within {@code 10.0.0.12}
 * @param after the item behind which to look, empty to begin
 */
record Replacement(String value, @Nullable String with, Boolean inside, String after) {
    /** What the search of the API takes. */
    static final int MAX_CHARACTERS = 200;

    /** A form may lack any of its fields. */
    Replacement {
        value = value == null ? "" : value;
        inside = Boolean.TRUE.equals(inside);
        after = after == null ? "" : after;
    }

    public boolean valid() {
        return !value.isBlank() && value.length() <= MAX_CHARACTERS
                && (with == null || with.length() <= MAX_CHARACTERS);
    }

    boolean changes() {
        return with != null && !with.equals(value);
    }

    /** @param versions the only items to take; null for all that have the value */
    ReplacementPreview in(String ns, @Nullable Map<String, Long> versions, Api api) {
        return api.ask(ApiCall.post("/namespaces/{namespace}/config-replacements", ns).readOnly()
                .body(new ReplacementRequest(new TextEditRequest.Replace(value, with == null ? value : with, inside),
                        after, versions)),
                ReplacementPreview.class);
    }
}
