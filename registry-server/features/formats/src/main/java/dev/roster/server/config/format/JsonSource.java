package dev.roster.server.config.format;

import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.SourceNode.Style;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/** Reads the source positions of a valid JSON document. */
final class JsonSource {
    private JsonSource() {}

    static SourceNode read(String content) {
        try (JsonParser parser = JsonCheck.FACTORY.createParser(ObjectReadContext.empty(), content)) {
            parser.nextToken();
            return node(content, parser);
        }
    }

    private static SourceNode node(String content, JsonParser parser) {
        int start = offset(parser);
        JsonToken first = parser.currentToken();
        if (first == JsonToken.VALUE_STRING) {
            return SourceNode.scalar(Style.DOUBLE_QUOTED, start, endOfString(content, start), parser.getString());
        }
        if (!first.isStructStart()) {
            String literal = parser.getString();
            return SourceNode.scalar(Style.PLAIN, start, start + literal.length(),
                    first == JsonToken.VALUE_NULL ? "" : literal);
        }
        boolean mapping = first == JsonToken.START_OBJECT;
        List<Entry> entries = new ArrayList<>();
        while (!parser.nextToken().isStructEnd()) {
            int at = offset(parser);
            String key = mapping ? parser.currentName() : "[" + entries.size() + "]";
            int indicatorEnd = at;
            if (mapping) {
                indicatorEnd = content.indexOf(':', endOfString(content, at)) + 1;
                parser.nextToken();
            }
            entries.add(new Entry(key, at, at, indicatorEnd, node(content, parser), null));
        }
        return SourceNode.collection(mapping ? Style.FLOW_MAPPING : Style.FLOW_LIST, start, offset(parser) + 1,
                entries);
    }

    private static int offset(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    /** Returns the offset after the string that begins at an offset. */
    private static int endOfString(String content, int start) {
        int at = start + 1;
        while (content.charAt(at) != '"') {
            at += content.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }
}
