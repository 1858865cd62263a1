package dev.roster.server.config.format;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a syntax error without quoting the document, as parsers' messages do. A message only selects one of the
 * texts here, so one that is not listed, as after an upgrade of a parser, yields a general text and leaks nothing.
 */
public final class ErrorKinds {
    private static final String HIDDEN = ". Values are hidden because the document contains secrets";
    private static final String TOO_DEEP = "nesting of more than " + DocumentFormat.MAX_DEPTH + " levels";

    /** An unquoted marker is a YAML mapping, so the parser fails right after it. */
    private static final Pattern UNQUOTED_MARKER = Pattern.compile("(?:^|[:-] +)\\{(?:secret|cipher)} *$");

    /** The first match counts. A group that is copied must match only fixed text or line numbers. */
    private static final List<Kind> KINDS = List.of(
            // Several formats
            kind("found duplicate key .*, first given in line (\\d{1,7})(?:;.*)?$", "duplicate key, first at line $1"),
            kind("found duplicate key|Duplicate Object property", "duplicate key"),
            kind("found nesting of|Nesting Depth exceeded|Document nesting depth|found a key of more than", TOO_DEEP),
            kind("found more than|found aliases that unfold", "too many names and values"),
            kind("found (?:half of a surrogate|character U\\+\\w+, which YAML)|An invalid XML character"
                    + "|Illegal character", "a character that the format does not allow"),
            kind("while scanning a quoted scalar|found unexpected (?:end of stream|document separator)"
                    + "|found a string that does not end|Illegal unquoted character"
                    + "|Unexpected end-of-input(?: in|: was expecting closing quote)", "a string that is not closed"),
            kind("found unknown escape|expected escape sequence|found a malformed Unicode escape|found an escape"
                    + "|Unrecognized character escape", "invalid escape sequence"),
            kind("found no (mapping|object) at the top", "no $1 at the top level"),
            kind("found a number of|Invalid numeric value|Number value length", "invalid number"),
            // YAML
            kind("(mapping values|mapping keys|sequence entries) are not allowed here",
                    "$1 are not allowed here: check the indentation, or quote the value"),
            kind("found character '\\\\t\\(TAB\\)'", "a tab in the indentation"),
            kind("found character .* that cannot start any token", "a value that needs quotes"),
            kind("while scanning a simple key|could not find expected ':'", "a key without a colon"),
            kind("expected <block end>|expected '<document start>'", "wrong indentation, or text after a value"),
            kind("expected ',' or '([\\]}])'", "missing ',' or '$1'"),
            kind("expected the node content", "missing value"),
            kind("found undefined alias|found an anchor that|unexpected character found",
                    "invalid anchor or alias: quote a value that starts with * or &"),
            kind("could not determine a constructor|Global tag is not allowed|found undefined tag handle"
                    + "|found a value that does not match its tag|found .*, which is not a boolean",
                    "invalid tag: quote a value that starts with !"),
            kind("expected chomping|expected a comment or a line break|expected indentation indicator",
                    "invalid block scalar: quote a value that starts with | or >"),
            kind("found a key that is a list|found a key below a list", "a key that is not a string"),
            // JSON
            kind("Unexpected end-of-input|XML document structures must|Premature end", "unexpected end of document"),
            kind("Unrecognized token|Non-standard token|found .*, which is no value", "a value without quotes"),
            kind("Unexpected character .*was expecting comma", "missing comma"),
            kind("Unexpected character .*was expecting a colon", "a key without a colon"),
            kind("Unexpected character .*was expecting double-quote", "a key without quotes, or a trailing comma"),
            kind("Unexpected close marker", "a closing bracket that does not match"),
            kind("Unexpected character", "unexpected character"),
            kind("found more behind|The markup in the document following|Content is not allowed in",
                    "text outside the top-level element"),
            // TOML
            kind("found .* where ('='|']]?'|',' or '[\\]}]'|the end of the line|a key|a value) was expected$",
                    "expected $1"),
            kind("found key .* used as a table", "a key that is both a value and a table"),
            kind("found .* in a (string|comment)$", "a control character in a $1"),
            // XML
            kind("The element type .* must be terminated|The end-tag for", "an end tag that does not match"),
            kind("The entity |The reference to entity", "invalid entity reference: write & as &amp;"),
            kind("Attribute .* was already specified", "duplicate attribute"),
            kind("Open quote is expected|Attribute name|The value of attribute", "invalid attribute"),
            kind("Element type .* must be followed|The content of elements must", "invalid tag: write < as &lt;"),
            kind("found a document type", "a document type"),
            kind("found the encoding", "an encoding other than UTF-8"));

    private record Kind(Pattern message, String text) {}

    private ErrorKinds() {}

    private static Kind kind(String start, String text) {
        return new Kind(Pattern.compile(start, Pattern.DOTALL), text);
    }

    /** Returns an error at the same position that names its kind and no part of the content. */
    public static DocumentError withoutValues(DocumentFormat format, String content, DocumentError error) {
        String kind = format == DocumentFormat.YAML && followsUnquotedMarker(content, error)
                ? "a secret without quotes: write \"{secret}...\""
                : kindOf(error.problem());
        return new DocumentError(error.line(), error.column(), kind + HIDDEN, error.expected());
    }

    private static boolean followsUnquotedMarker(String content, DocumentError error) {
        String line = content.lines().skip(error.line() - 1L).findFirst().orElse("");
        int end = line.offsetByCodePoints(0, Math.min(error.column() - 1, line.codePointCount(0, line.length())));
        return UNQUOTED_MARKER.matcher(line).region(Math.max(0, end - 100), end).find();
    }

    private static String kindOf(String message) {
        for (Kind kind : KINDS) {
            Matcher matcher = kind.message.matcher(message);
            if (matcher.lookingAt()) {
                return matcher.groupCount() == 0 ? kind.text : kind.text.replace("$1", matcher.group(1));
            }
        }
        return "syntax error";
    }
}
