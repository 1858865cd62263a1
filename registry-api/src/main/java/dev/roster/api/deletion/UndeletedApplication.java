package dev.roster.api.deletion;

import java.util.List;

/**
 * A retired application that was brought back. It has no tokens.
 *
 * @param namespaces where it is back
 * @param remaining what is not back, each with its reason or next step, in English
 */
public record UndeletedApplication(List<String> namespaces, List<String> remaining) {
    public UndeletedApplication {
        namespaces = List.copyOf(namespaces);
        remaining = List.copyOf(remaining);
    }
}
