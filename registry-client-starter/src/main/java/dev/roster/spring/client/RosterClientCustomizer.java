package dev.roster.spring.client;

import dev.roster.client.RosterClientBuilder;

/**
 * Customizes the client before it is built. Beans of this type apply to the client of an application that imports no
 * configuration from Roster. One that does needs its client before any bean exists: register the customizer with
 * {@code SpringApplication.addBootstrapRegistryInitializer}.
 */
@FunctionalInterface
public interface RosterClientCustomizer {

    /** Customizes the builder. */
    void customize(RosterClientBuilder builder);
}
