package dev.roster.server.config.format;

import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/** Validates JSON token by token: one object, no duplicate keys, no trailing content. */
final class JsonCheck {
    private static final String EXPECTED = "a JSON object (RFC 8259) without duplicate keys, nested at most "
            + DocumentFormat.MAX_DEPTH + " deep";

    /** Rejects duplicate keys and deep nesting. */
    static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DocumentFormat.MAX_DEPTH).build())
            .build();

    private JsonCheck() {}

    static Optional<DocumentError> firstFlaw(String content) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), content)) {
            return firstFlaw(parser);
        }
    }

    private static Optional<DocumentError> firstFlaw(JsonParser parser) {
        try {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return flaw(parser.currentTokenLocation(), "found no object at the top");
            }
            int values = 0;
            for (int depth = 1; depth > 0;) {
                JsonToken token = parser.nextToken();
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                if (!token.isStructEnd() && ++values > DocumentFormat.MAX_VALUES) {
                    return flaw(parser.currentTokenLocation(), DocumentFormat.TOO_MANY_VALUES);
                }
            }
            return parser.nextToken() == null
                    ? Optional.empty()
                    : flaw(parser.currentTokenLocation(), "found more behind the object");
        } catch (JacksonException e) {
            TokenStreamLocation where = e.getLocation();
            return flaw(where == null ? parser.currentLocation() : where, firstLine(e.getOriginalMessage()));
        }
    }

    private static Optional<DocumentError> flaw(TokenStreamLocation where, String problem) {
        return Optional.of(new DocumentError(Math.max(1, where.getLineNr()), Math.max(1, where.getColumnNr()), problem,
                EXPECTED));
    }

    /** Strips parser internals from a message: further lines with source locations, and names of settings. */
    static String firstLine(String message) {
        return message.lines().findFirst().orElse("not JSON").replaceAll(", from `[^`]*`", "");
    }
}
