package dev.roster.console.layout;

import dev.roster.api.Problem;
import dev.roster.console.gateway.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a field of a form.
 *
 * @param field name of the field
 * @param key of the message, null when the server said what it expects
 * @param text the server's own words, the argument of the message if there is one
 */
public record Flaw(String field, @Nullable String key, String text) {
    /** Followed by the code of a problem, it is the key of that problem's text. */
    static final String REFUSAL = "refusal.";

    /** A flaw that the console has found itself. */
    public static Flaw of(String field, String key) {
        return new Flaw(field, key, "");
    }

    /**
     * Why the server refused what is in a field, in its own words.
     *
     * @throws RefusedException {@code e} itself if it is about the caller, or nothing that another input would mend
     */
    public static Flaw said(String field, RefusedException e) {
        if (e.status() != 400 && e.status() != 404 && e.status() != 409) {
            throw e;
        }
        return new Flaw(field, REFUSAL + e.problem().code(), e.problem().detail());
    }

    /**
     * What the server said about its input.
     *
     * @param otherwise the field that a flaw belongs to when the server names none
     * @throws RefusedException {@code e} itself if it is not about input
     */
    public static Flaw of(RefusedException e, String otherwise) {
        if (e.status() != 400) {
            throw e;
        }
        if (e.problem().violations().isEmpty()) {
            return said(otherwise, e);
        }
        Problem.Violation violation = e.problem().violations().getFirst();
        return new Flaw(violation.field(), null, violation.expected());
    }

    /** Returns the same flaw at another field. */
    public Flaw at(String other) {
        return new Flaw(other, key, text);
    }
}
