package dev.roster.server.federation;

import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.ReferenceMarker;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.SecretText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replaces the masks in another data center's document with the item's local secrets and references. Decrypts nothing. */
final class LocalSecrets {
    private static final String ENCRYPTED = "{cipher}";
    private static final String END = "{/cipher}";
    private static final int MAX_NAMED = 5;

    private LocalSecrets() {}

    /** A document cannot be proposed; the message says what to do. */
    static final class HeldException extends Exception {
        private static final long serialVersionUID = 1L;

        HeldException(String message) {
            super(message);
        }
    }

    /**
     * Returns the document with the secrets of the same properties.
     *
     * @param local the current version here, null if there is none
     */
    static String fill(DocumentFormat format, String masked, @Nullable Release local) throws HeldException {
        if (!masked.contains(SecretText.MASK)) {
            return masked;
        }
        return hasProperties(format) ? byProperty(format, masked, local) : theOnlyOne(format, masked, local);
    }

    private static boolean hasProperties(DocumentFormat format) {
        return format != DocumentFormat.XML && format != DocumentFormat.TEXT;
    }

    private static String byProperty(DocumentFormat format, String masked, @Nullable Release local)
            throws HeldException {
        Map<String, List<DocumentText>> secrets = local == null || !hasProperties(local.entry().format())
                ? Map.of()
                : byPath(
                        DocumentTexts
                                .find(local.entry().format(), local.content(),
                                        value -> SecretText.hasToken(value)
                                                || (local.references() != null && ReferenceMarker.begins(value)))
                                .texts());
        List<DocumentText> masks = DocumentTexts.find(format, masked, SecretText.MASK::equals).texts();
        Map<String, List<DocumentText>> wanted = byPath(masks);
        List<String> missing = wanted.keySet().stream().filter(path -> !secrets.containsKey(path)).sorted().toList();
        if (!missing.isEmpty()) {
            throw new HeldException(
                    "Secrets stay in their data center. Publish the item here with a secret of its own for "
                            + String.join(", ", missing.subList(0, Math.min(MAX_NAMED, missing.size())))
                            + (missing.size() > MAX_NAMED ? " and others." : "."));
        }
        StringBuilder filled = new StringBuilder(masked);
        for (DocumentText mask : masks.reversed()) {
            List<DocumentText> own = Objects.requireNonNull(secrets.get(mask.path()));
            // A path may repeat, for example per profile; picking one would be a guess that no reviewer could check.
            if (own.size() > 1 || Objects.requireNonNull(wanted.get(mask.path())).size() > 1 || !mask.hasPlace()) {
                throw byHand("the secret " + mask.path() + " is there more than once");
            }
            filled.replace(mask.start(), mask.end(), TextQuotes.quote(format, own.getFirst().value()));
        }
        return filled.toString();
    }

    private static Map<String, List<DocumentText>> byPath(List<DocumentText> texts) {
        return texts.stream().collect(Collectors.groupingBy(DocumentText::path));
    }

    private static String theOnlyOne(DocumentFormat format, String masked, @Nullable Release local)
            throws HeldException {
        List<DocumentText> own = local == null || local.entry().format() != format
                ? List.of()
                : DocumentTexts.between(local.content(), ENCRYPTED, END).texts();
        if (own.size() != 1 || masked.indexOf(SecretText.MASK) != masked.lastIndexOf(SecretText.MASK)) {
            throw byHand("in this format they have no names, so each side must have exactly one");
        }
        return masked.replace(SecretText.MASK + END, own.getFirst().value());
    }

    private static HeldException byHand(String why) {
        return new HeldException(
                "Secrets stay in their data center, and " + why + ". Publish the document here by hand.");
    }
}
