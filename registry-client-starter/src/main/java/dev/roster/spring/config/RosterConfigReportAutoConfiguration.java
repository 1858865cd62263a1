package dev.roster.spring.config;

import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.report.RosterConfigReports;
import dev.roster.spring.health.ApplicationHealth;
import dev.roster.spring.health.RosterApplicationHealthAutoConfiguration;
import dev.roster.spring.registration.RosterRegistration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Auto-configures the delivery reports of an application that imports configuration from Roster. */
@AutoConfiguration(after = {RosterConfigAutoConfiguration.class, RosterApplicationHealthAutoConfiguration.class})
@ConditionalOnBean(ImportedItems.class)
@ConditionalOnBooleanProperty(name = "roster.config.reports.enabled", matchIfMissing = true)
public final class RosterConfigReportAutoConfiguration {

    @Bean
    RosterConfigReports rosterConfigReports(ImportedItems source, ObjectProvider<ApplicationHealth> health,
            ObjectProvider<PropertyStates> states, ObjectProvider<RosterRegistration> registration,
            ObjectProvider<ReportedItems> others, Environment environment) {
        return new RosterConfigReports(source, health.getIfAvailable(), states.getIfAvailable(),
                registration.getIfUnique(), others.stream().toList(), !ReadOnlyMode.isOn(environment));
    }
}
