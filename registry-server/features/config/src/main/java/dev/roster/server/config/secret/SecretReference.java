package dev.roster.server.config.secret;

import dev.roster.internal.ReferenceSyntax;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.ReferenceMarker;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value that names a secret in a store, such as <code>{vault}shop/db#password</code>.
 *
 * @param store the name under which the store is bound to the namespace
 * @param path without empty and relative segments, and without characters that a URL would have to encode
 * @param field empty for the whole secret
 */
public record SecretReference(String store, String path, String field) {

    static final String SYNTAX = "{STORE}path#field as a whole value without anchor or tag, and followed by {/STORE} in XML and"
            + " plain text. A path has up to 200 letters, digits and /_.+=@!- and no segment . or ..";

    private static final String PATH = ReferenceSyntax.PATH;
    private static final String MARKER = ReferenceMarker.PATTERN.pattern();

    /** Spring Cloud Config writes a colon after the marker. */
    private static final Pattern WHOLE = Pattern
            .compile(MARKER + ":?(" + PATH + ")(?:#([^\\p{Cntrl}#{}]{1,100}))?(?:\\{/\\1})?");
    private static final Pattern INSIDE = Pattern.compile(MARKER + ":?" + PATH + "#\\w");
    private static final Pattern CLOSED = Pattern.compile(MARKER + "[^{}\\n]{0,400}\\{/\\1}|" + INSIDE);

    /** A value in the shape of a reference with another word in the braces. Before a slash, that is a URL template. */
    static final Pattern MISSPELLED = Pattern.compile(
            "(?<=[\"'=> ])(?!" + MARKER + "|\\{(?:secret|not-secret|cipher)})\\{[\\w-]{2,40}}:?(?!/)" + PATH + "#\\w");

    /** Returns false if a text certainly has no reference. */
    public static boolean mayBeIn(String text) {
        for (int at = text.indexOf('{'); at >= 0; at = text.indexOf('{', at + 1)) {
            if (text.startsWith("{vault", at) || text.startsWith("{aws", at) || text.startsWith("{roster}", at)) {
                return true;
            }
        }
        return false;
    }

    /** Parses and normalizes a value; empty if it is no valid reference. */
    public static Optional<SecretReference> parse(String value) {
        Matcher parts = WHOLE.matcher(value.strip());
        return parts.matches()
                ? normalize(parts.group(2)).map(
                        path -> new SecretReference(parts.group(1), path,
                                Objects.requireNonNullElse(parts.group(3), "")))
                : Optional.empty();
    }

    /** Removes needless slashes; empty if a store or a proxy could read the result as another path. */
    public static Optional<String> normalize(String path) {
        List<String> segments = Stream.of(path.split("/", -1)).filter(segment -> !segment.isEmpty()).toList();
        return !path.matches(PATH) || segments.isEmpty() || segments.contains(".") || segments.contains("..")
                ? Optional.empty()
                : Optional.of(String.join("/", segments));
    }

    /** Returns the valid references of a document, in order and with repetitions. */
    public static List<SecretReference> allIn(DocumentFormat format, String content) {
        return find(format, content).stream().flatMap(text -> at(text).stream()).toList();
    }

    /** Returns the first text that names a store, but is no valid reference. */
    public static Optional<DocumentError> firstMalformed(DocumentFormat format, String content, String store) {
        return find(format, content).stream()
                .filter(text -> at(text).isEmpty() && text.value().contains('{' + store + '}'))
                .findFirst().map(text -> DocumentError.at(content, text.start(), "a malformed reference", SYNTAX));
    }

    /** Returns whether a document has a value that is meant as a reference. */
    public static boolean isIn(DocumentFormat format, String content, String value) {
        return find(format, content).stream().anyMatch(text -> text.value().equals(value));
    }

    static Optional<SecretReference> at(DocumentText text) {
        return text.hasPlace() ? parse(text.value()) : Optional.empty();
    }

    /** Finds everything that is meant as a reference, valid or not. */
    static List<DocumentText> find(DocumentFormat format, String content) {
        if (!mayBeIn(content)) {
            return List.of();
        }
        if (SecretVault.isMarkedUp(format)) {
            return CLOSED.matcher(content).results().limit(SecretVault.MAX_SECRETS + 1L)
                    .map(match -> new DocumentText("", match.group(), match.start(),
                            match.group(1) == null ? -1 : match.end(), 0, 0))
                    .toList();
        }
        DocumentTexts found = DocumentTexts.find(format, content, value -> ReferenceMarker.begins(value)
                || (mayBeIn(value) && !value.startsWith(SecretText.MARK) && INSIDE.matcher(value).find()));
        // The part that was not read may have references too.
        return found.complete() ? found.texts() : List.of(new DocumentText("", "", 0, -1, 1, 1));
    }

    /** Returns whether it names a secret of Roster's own store. */
    public boolean isOwn() {
        return store.equals(ReferenceSyntax.OWN_STORE);
    }

    /** Returns whether both are fields of one secret, which only change together. */
    public boolean isBeside(SecretReference other) {
        return store.equals(other.store) && path.equals(other.path);
    }

    @Override
    public String toString() {
        return "{" + store + "}" + path + (field.isEmpty() ? "" : "#" + field);
    }
}
