package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a check advises about the passwords of a document.
 *
 * @param plainPasswords the properties with a new password in plain text, which the marker of a secret would protect
 * @param marked the document with that marker before each of them; null unless it was asked for
 * @param toRotate the properties that were published as plain text, and become a secret or a reference
 * @param notice why to rotate them, as readable text; null if there are none
 */
public record SecretAdvice(List<String> plainPasswords, @Nullable String marked, List<String> toRotate,
        @Nullable String notice) {
    public SecretAdvice {
        plainPasswords = List.copyOf(plainPasswords);
        toRotate = List.copyOf(toRotate);
    }

    /** Leaves out the document, which has passwords. */
    @Override
    public String toString() {
        return "SecretAdvice[plainPasswords=" + plainPasswords + ", toRotate=" + toRotate + "]";
    }
}
