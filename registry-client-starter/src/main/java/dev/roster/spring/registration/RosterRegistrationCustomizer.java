package dev.roster.spring.registration;

import java.util.Map;

/** Adds to the metadata under which the application registers itself. */
@FunctionalInterface
public interface RosterRegistrationCustomizer {

    /**
     * Changes the metadata.
     *
     * @param metadata the metadata from the properties, to be modified in place
     */
    void customize(Map<String, String> metadata);
}
