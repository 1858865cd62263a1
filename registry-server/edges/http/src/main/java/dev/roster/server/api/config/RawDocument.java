package dev.roster.server.api.config;

import dev.roster.api.config.PublishRequest;
import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.web.FromQuery;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/** The query parameters of a publication whose body is the document itself. */
@FromQuery
record RawDocument(@Nullable String format, @Nullable String encoding, @Nullable String comment,
        @Nullable String emergency) {
    /** Not a parser: a JSON request with broken quoting must be recognized too, since it can be valid YAML. */
    private static final Pattern JSON_REQUEST = Pattern
            .compile("(?s)[\\s']*+\\{(?:[\\s\\\\\"']*+format|.*?(?<![\\w.-])content)[\\s\\\\\"']*+:");

    private static final Pattern QUOTED = Pattern.compile("(?<=[\\s\\[{,=])(\"[^\"]*+\"|'[^']*+')");
    private static final Pattern JOINED_YAML = Pattern.compile("(^|\\s)#|^---\\S|^(?!\\s*+\\{)(?>.*?:\\s).*:\\s");
    private static final Pattern JOINED_PROPERTIES = Pattern.compile("(^|\\s)#|^!|^(?>.*?(=|: )).*(=|: )");

    /**
     * Returns the equivalent JSON request.
     *
     * @param current finds the item's current version
     */
    PublishRequest request(String item, byte[] body, @Nullable String contentType,
            Supplier<Optional<Release>> current) {
        MediaType type = contentType == null ? MediaType.TEXT_PLAIN : MediaType.parseMediaType(contentType);
        DocumentFormat named = format == null
                ? null
                : TransferController.choice("format", format, DocumentFormat.values());
        DecodedText decoded = decode(body, type);
        if (decoded.text().isEmpty()) {
            // A failed command before a pipe must not erase the item.
            throw invalidBody("The body is empty", "a document; to publish an empty one, use the JSON request");
        }
        if (named != DocumentFormat.JSON && named != DocumentFormat.TEXT
                && JSON_REQUEST.matcher(decoded.text()).lookingAt()) {
            throw new ProblemException(ProblemReport.of(ProblemKind.UNSUPPORTED_MEDIA_TYPE,
                    "The body looks like a JSON request with format and content. Send it with Content-Type: "
                            + "application/json and no query, or pass format=json if it is the document itself")
                    .withViolation(HttpHeaders.CONTENT_TYPE, contentType, MediaType.APPLICATION_JSON_VALUE));
        }
        DocumentFormat chosen = named != null
                ? named
                : formatOf(type, () -> current.get().map(release -> release.entry().format())
                        .or(() -> DocumentFile.of(item).map(DocumentFile::format)).orElse(DocumentFormat.YAML));
        if (hasLostLineBreaks(chosen, decoded.text(), current)) {
            throw invalidBody(
                    "The body looks like several lines without their line breaks, which curl -d @file removes."
                            + " Use --data-binary @file, or end a document of one line with a line break",
                    "a document with its line breaks");
        }
        return new PublishRequest(ConfigRecords.format(chosen),
                (chosen == DocumentFormat.XML ? decoded.declaringUtf8() : decoded).text(), comment, emergency);
    }

    /** Joined lines are often still valid, but a comment or a value swallows all that follows it. */
    private static boolean hasLostLineBreaks(DocumentFormat format, String text, Supplier<Optional<Release>> current) {
        return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 && switch (format) {
            case YAML, TOML -> JOINED_YAML.matcher(QUOTED.matcher(text).replaceAll("x")).find();
            case PROPERTIES -> JOINED_PROPERTIES.matcher(text).find();
            case TEXT -> current.get().filter(release -> release.content().strip().contains("\n")).isPresent();
            case JSON, XML -> false;
        };
    }

    private DecodedText decode(byte[] body, MediaType type) {
        try {
            return DecodedText.of(body, encoding == null ? type.getCharset() : TransferController.encoding(encoding));
        } catch (MalformedTextException e) {
            throw invalidBody("The body " + e.getMessage() + ", or pass its encoding, such as encoding=windows-1252",
                    "text in UTF-8 or in the given encoding");
        }
    }

    /** {@code text/plain} names no format, because HTTP libraries send it for any string. */
    private static DocumentFormat formatOf(MediaType type, Supplier<DocumentFormat> usual) {
        return switch (type.getSubtype()) {
            case "yaml", "x-yaml" -> DocumentFormat.YAML;
            case "x-java-properties" -> DocumentFormat.PROPERTIES;
            case "toml" -> DocumentFormat.TOML;
            case "xml" -> DocumentFormat.XML;
            default -> usual.get();
        };
    }

    private static ProblemException invalidBody(String detail, String expected) {
        return new ProblemException(
                ProblemReport.of(ProblemKind.INVALID_ARGUMENT, detail).withViolation("body", null, expected));
    }
}
