package dev.roster.console.explorer;

import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Indents JSON for reading. */
final class JsonText {
    private static final ObjectWriter WRITER = JsonMapper.shared().writer()
            .with(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                    .withObjectNameValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("")
                    .withArrayEmptySeparator("")).withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE));

    private JsonText() {}

    static String of(JsonNode json) {
        return json.isMissingNode() ? "" : WRITER.writeValueAsString(json);
    }

    /** Returns the text unchanged if it is not JSON, as with YAML or a truncated response. */
    static String indented(String text) {
        try {
            return of(JsonMapper.shared().reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(text));
        } catch (JacksonException e) {
            return text;
        }
    }
}
