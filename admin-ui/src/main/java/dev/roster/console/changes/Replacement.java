package dev.roster.console.changes;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EditedText;
import dev.roster.api.config.TextEditRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;

/**
 * Puts one text in the place of another, within values.
 *
 * @param value what is looked for, not empty
 * @param inside whether also within a longer word or number, as {@code 10.0.0.1} is within {@code 10.0.0.12}
 */
record Replacement(String value, String with, boolean inside) {
    /** What the search of the API takes. */
    static final int MAX_CHARACTERS = 200;

    public boolean valid() {
        return !value.isBlank() && value.length() <= MAX_CHARACTERS && with.length() <= MAX_CHARACTERS;
    }

    EditedText in(ConfigItem item, String ns, Api api) {
        return api.ask(ApiCall.post("/namespaces/{namespace}/configs/{item}/text-edits", ns, item.name())
                .body(new TextEditRequest(item.format(), item.content(),
                        new TextEditRequest.Replace(value, with, inside), null, null)),
                EditedText.class);
    }
}
