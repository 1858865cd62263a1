package dev.roster.server.config.effective;

import dev.roster.server.config.spring.SpringDocument.TypedValue;
import java.util.List;
import java.util.Map;

/**
 * What Spring Cloud Config server calls the environment of an application.
 *
 * @param version for each label the commit, or else the revision of the last change to the application's items
 * @param state changes when one of the sources does, and is the same on all members
 * @param sources highest precedence first
 */
public record ConfigEnvironment(String version, String state, List<Source> sources) {

    public ConfigEnvironment {
        sources = List.copyOf(sources);
    }

    /**
     * One document.
     *
     * @param name unique in its environment. Omits namespace and label, because clients treat a source as
     *     profile-specific if its name contains a hyphen and the profile anywhere
     * @param values in the order of the document, with secrets in the clear and placeholders as written
     */
    public record Source(String name, Map<String, TypedValue> values) {}
}
