package dev.roster.spring.effects;

import org.springframework.context.annotation.Bean;

/** Not nested in {@link Shop}, whose own context would then have its bean. */
class OfChildContext {

    @Bean
    Integer weight(Shop.Settings settings) {
        return settings.getInChild();
    }
}
