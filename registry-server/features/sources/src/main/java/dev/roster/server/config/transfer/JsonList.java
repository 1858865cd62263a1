package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;

/** Top-level JSON arrays, such as Sentinel rules. They hold no properties; applications read them as text. */
final class JsonList {
    /** The explanation in the import report. */
    static final String TAKEN_FOR = "as text since it is a list";

    private JsonList() {}

    /** Returns whether a document declared as JSON is a valid top-level array. */
    static boolean isOne(DocumentFormat format, String text) {
        return format == DocumentFormat.JSON && text.stripLeading().startsWith("[")
                && DocumentFormat.JSON.check("{\"list\":" + text + "}").isEmpty();
    }
}
