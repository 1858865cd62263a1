package dev.roster.server.config.edit;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.Publication;
import dev.roster.server.config.edit.PropertyEditException.Reason;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.LineIndex;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Style;
import dev.roster.server.config.format.TextQuotes;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replaces a text within the values of a document. Keys, also in placeholders, comments and encrypted secrets stay. Case matters. */
public final class ValueReplacement {

    /** What the search takes. */
    private static final int MAX_CHARACTERS = 200;
    private static final int MAX_PLACES = 10;
    private static final int CONTEXT_CHARACTERS = 60;
    private static final String WORD = "[\\p{L}\\p{N}_-]";
    private static final String ENCRYPTED = "\\{cipher}[\\w.-]*+|\\{/cipher}";
    /** It is a key. A default after it is a value. */
    private static final String PLACEHOLDER_NAME = "\\$\\{[^${}:\\s]*+";
    private static final Pattern XML_MARKUP = Pattern.compile(
            "(?s)<!--.*?-->|<\\?.*?\\?>|<!\\[CDATA\\[(.*?)]]>|(<(?:[^>\"']++|\"[^\"]*+\"|'[^']*+')*+>)|[^<]++");
    private static final Pattern XML_ATTRIBUTE = Pattern.compile("\"[^\"]*+\"|'[^']*+'");

    private static final Pattern NO_BLANKS = Pattern.compile("\\S+");

    private static final ParseCache.Reader<List<Value>> VALUES = new ParseCache.Reader<>(ValueReplacement::findValues,
            values -> values.stream().mapToLong(one -> 32 + 2 * ParseCache.bytes(one.written)).sum());

    private final DocumentFormat format;
    private final String value;
    private final String with;
    private final Pattern pattern;

    /**
     * A value and where it stands.
     *
     * @param text as Spring reads it
     * @param written the same, but {@code 1.10} or {@code on} where Spring reads 1.1 or true
     */
    private record Value(int start, int end, Style style, String text, String written) {}

    /**
     * The new text, with the number of replacements and the first of their places.
     *
     * @param properties the names of those whose values have changed
     */
    public record Result(String content, int count, List<Place> places, List<String> properties) {}

    /** Where a replaced value stood, with what its line has to the left and the right of it. */
    public record Place(int line, String left, String right) {}

    /** @param inside whether also within a longer word or number, as {@code 10.0.0.1} is within {@code 10.0.0.12} */
    public ValueReplacement(DocumentFormat format, String value, String with, boolean inside) {
        if (value.isBlank() || value.length() > MAX_CHARACTERS || with.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("replace", null,
                    "a value and its replacement, of at most " + MAX_CHARACTERS + " characters each");
        }
        this.format = format;
        this.value = value;
        this.with = with;
        String before = !inside && Character.isLetterOrDigit(value.codePointAt(0)) ? "(?<!" + WORD + ")" : "";
        String after = !inside && Character.isLetterOrDigit(value.codePointBefore(value.length()))
                ? "(?!" + WORD + ")"
                : "";
        pattern = Pattern.compile(ENCRYPTED + (format == DocumentFormat.XML ? "|&#?\\w++;|" : "|") + before + "("
                + Pattern.quote(value) + ")" + after + "|" + PLACEHOLDER_NAME);
    }

    /**
    * Replaces in a document.
    *
    * @throws PropertyEditException if it cannot be read, or anything else would change
    */
    public Result in(String content) {
        List<Value> values = values(content);
        List<Value> hits = values.stream()
                .filter(one -> one.written.contains(value) && matches(one.written).findAny().isPresent()).toList();
        int count = hits.stream().mapToInt(one -> (int) matches(one.written).count()).sum();
        if (content.length() + (long) count * (with.length() - value.length()) > Publication.MAX_CONTENT_BYTES) {
            throw new InvalidArgumentException("replace.with", with,
                    "a result of at most " + Publication.MAX_CONTENT_BYTES + " bytes");
        }
        SourceText source = new SourceText(content);
        List<String> names = names(content);
        String result = Stream.of(false, true)
                .map(anew -> source.apply(
                        hits.stream().map(hit -> new Splice(hit.start, hit.end, write(content, hit, anew))).toList()))
                .filter(text -> isExact(text, names, values)).findFirst()
                .orElseThrow(() -> new PropertyEditException(Reason.LAYOUT, ""));
        LineIndex lines = new LineIndex(content);
        return new Result(result, count,
                hits.stream().flatMap(hit -> places(content, lines, hit)).limit(MAX_PLACES).toList(),
                changed(content, result));
    }

    private List<String> changed(String content, String result) {
        List<DocumentProperty> before = DocumentProperties.read(format, content).properties();
        List<DocumentProperty> after = DocumentProperties.read(format, result).properties();
        return IntStream.range(0, before.size()).filter(i -> !before.get(i).value().equals(after.get(i).value()))
                .mapToObj(i -> before.get(i).path()).distinct().toList();
    }

    /** Replacing in the source keeps quotes, escapes and line breaks. Where that gives another value, it is written anew. */
    private String write(String content, Value hit, boolean anew) {
        if (format == DocumentFormat.XML && hit.style == Style.PLAIN) {
            return replace(hit.written, with.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                    .replace("\"", "&quot;").replace("'", "&apos;"));
        }
        if (!anew || hit.style == Style.BLOCK_SCALAR) {
            return replace(content.substring(hit.start, hit.end), with);
        }
        String text = replace(hit.written, with);
        return format == DocumentFormat.YAML || format == DocumentFormat.JSON
                ? new YamlWriter(format == DocumentFormat.JSON, "").scalar(NewValue.of(text, false), hit.style, true)
                : TextQuotes.quote(format, text);
    }

    private boolean isExact(String result, List<String> names, List<Value> before) {
        if (format.check(result, false).isPresent() || !names(result).equals(names)) {
            return false;
        }
        if (format == DocumentFormat.XML || format == DocumentFormat.TEXT) {
            return true;
        }
        List<Value> after = values(result);
        return after.size() == before.size() && IntStream.range(0, after.size()).allMatch(i -> {
            Value old = before.get(i);
            String wanted = replace(old.written, with);
            return after.get(i).text.equals(wanted)
                    || (!old.text.equals(old.written) && after.get(i).written.equals(wanted));
        });
    }

    private List<String> names(String content) {
        DocumentProperties all = DocumentProperties.read(format, content);
        if (!all.complete()) {
            throw new PropertyEditException(Reason.UNREADABLE, "");
        }
        return all.properties().stream().map(DocumentProperty::path).toList();
    }

    private List<Value> values(String content) {
        if (format.check(content, false).isPresent()) {
            throw new PropertyEditException(Reason.UNREADABLE, "");
        }
        return VALUES.read(format, content);
    }

    private static List<Value> findValues(DocumentFormat format, String content) {
        return switch (format) {
            case YAML, JSON, PROPERTIES ->
                SourceNode.documents(format, content).stream().flatMap(root -> values(format, content, root)).toList();
            case TOML -> DocumentTexts.find(format, content, _ -> true).texts().stream()
                    .map(one -> new Value(one.start(), one.end(), Style.PLAIN, one.value(), one.value())).toList();
            case XML -> XML_MARKUP.matcher(content).results().flatMap(part -> xmlValues(content, part)).toList();
            case TEXT -> List.of(literal(content, 0, content.length(), Style.BLOCK_SCALAR));
        };
    }

    private static Stream<Value> values(DocumentFormat format, String content, SourceNode node) {
        if (node.isMapping() || node.isList() || node.style() == Style.ALIAS) {
            return node.entries().stream().flatMap(entry -> values(format, content, entry.value()));
        }
        String source = content.substring(node.valueStart(), node.end());
        boolean converted = format != DocumentFormat.PROPERTIES && node.style() == Style.PLAIN
                && !source.equals(node.text()) && NO_BLANKS.matcher(source).matches();
        return Stream.of(
                new Value(node.valueStart(), node.end(), node.style(), node.text(), converted ? source : node.text()));
    }

    private static Stream<Value> xmlValues(String content, MatchResult part) {
        if (part.start(1) >= 0) {
            return Stream.of(literal(content, part.start(1), part.end(1), Style.BLOCK_SCALAR));
        }
        if (part.start(2) >= 0) {
            return XML_ATTRIBUTE.matcher(content).region(part.start(), part.end()).results()
                    .map(one -> literal(content, one.start() + 1, one.end() - 1, Style.PLAIN));
        }
        return content.startsWith("<", part.start())
                ? Stream.empty()
                : Stream.of(literal(content, part.start(), part.end(), Style.PLAIN));
    }

    private static Value literal(String content, int start, int end, Style style) {
        String text = content.substring(start, end);
        return new Value(start, end, style, text, text);
    }

    private Stream<Place> places(String content, LineIndex lines, Value hit) {
        String source = content.substring(hit.start, hit.end);
        // With escapes, the source may not show what matches.
        return matches(source).count() == matches(hit.written).count()
                ? matches(source).limit(MAX_PLACES)
                        .map(match -> place(lines.line(hit.start + match.start()), content, hit.start + match.start()))
                : matches(hit.written).limit(MAX_PLACES)
                        .map(match -> place(lines.line(hit.start), hit.written, match.start()));
    }

    private Place place(int line, String text, int start) {
        int end = start + value.length();
        String left = text.substring(Math.max(0, start - CONTEXT_CHARACTERS), start);
        String right = text.substring(end, Math.min(text.length(), end + CONTEXT_CHARACTERS));
        return new Place(line, left.substring(left.lastIndexOf('\n') + 1).stripLeading(),
                right.lines().findFirst().orElse(""));
    }

    private Stream<MatchResult> matches(String text) {
        return pattern.matcher(text).results().filter(match -> match.group(1) != null);
    }

    private String replace(String text, String replacement) {
        return !text.contains(value)
                ? text
                : pattern.matcher(text)
                        .replaceAll(match -> match.group(1) == null ? "$0" : Matcher.quoteReplacement(replacement));
    }
}
