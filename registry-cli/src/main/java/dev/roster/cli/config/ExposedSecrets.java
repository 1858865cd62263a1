package dev.roster.cli.config;

import dev.roster.api.config.ConfigComparison;
import dev.roster.cli.config.Diagnostic.Severity;
import dev.roster.cli.publish.TextDiff;
import dev.roster.internal.ReferenceSyntax;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds values that were probably meant to be secrets, and that the server would store as plain text. */
final class ExposedSecrets {
    private static final Pattern ALMOST_A_MARKER = Pattern
            .compile("[:=] *[\"']?\\{(?!secret})(?i: ?secrets? ?}|secret )[^\\s\"':=]");
    private static final Pattern ALMOST_NOT_SECRET = Pattern
            .compile("[:=>-] *[\"']?\\{(?!not-secret})(?i: ?no[nt]?[-_ ]?secrets? ?})");

    private ExposedSecrets() {}

    static Optional<Diagnostic> misspelledMarker(Document document) {
        return document
                .errorAt(ALMOST_A_MARKER, "This value would be plain text. Write exactly {secret} before a secret")
                .or(() -> document.errorAt(ALMOST_NOT_SECRET,
                        "This marker would be part of the value. Write exactly {not-secret}"));
    }

    /**
     * It is an error if the name ends as a removed secret's did, as after a lost indent.
     *
     * @param hints the server's, which name the values that it recognizes and encrypts
     */
    static List<Diagnostic> renamed(Document document, ConfigComparison comparison, List<String> hints) {
        Set<String> removed = comparison.differences().stream()
                .filter(one -> one.to() == null && one.from() != null && one.from().value().contains(TextDiff.MASK))
                .map(one -> lastPart(one.name())).collect(Collectors.toSet());
        if (removed.isEmpty()) {
            return List.of();
        }
        return comparison.differences().stream()
                .filter(one -> one.from() == null && one.to() != null && isPlain(one.to().value()))
                .filter(one -> !hints.contains(one.name() + " stays a secret"))
                .map(one -> Diagnostic.of(document.file(),
                        removed.contains(lastPart(one.name())) ? Severity.ERROR : Severity.WARNING,
                        "This removes a secret and adds " + one.name()
                                + " as plain text. If you have renamed it, write {secret} or {not-secret} before the value."))
                .toList();
    }

    private static boolean isPlain(String value) {
        return !value.isEmpty() && !value.startsWith("${") && !value.startsWith("{not-secret}")
                && !value.contains(TextDiff.MASK) && !ReferenceSyntax.isReference(value);
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
