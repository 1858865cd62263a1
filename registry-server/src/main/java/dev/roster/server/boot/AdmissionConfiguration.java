package dev.roster.server.boot;

import dev.roster.server.admission.AdmissionCheck;
import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.CatchUp;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.admission.RevisionSource;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.TokenUses;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The admission pipeline and the limits that all edges share. */
@Configuration(proxyBeanMethods = false)
class AdmissionConfiguration {

    @Bean
    MemberCapacity memberCapacity(RosterProperties properties, ProtocolProperties protocols, Environment environment) {
        return MemberCapacity.of(properties, protocols,
                environment.getProperty(MemberCapacity.CONNECTIONS, Integer.class),
                Runtime.getRuntime().maxMemory(), MemberCapacity.openFiles());
    }

    @Bean
    AdmissionPipeline admissionPipeline(CatchUp catchUp, ConcurrencyLimits limits, AuditLog audit, TokenUses uses,
            ObjectProvider<AdmissionCheck> checks) {
        return new AdmissionPipeline(catchUp, limits, audit, uses, checks.orderedStream().toList());
    }

    @Bean
    RevisionSource revisionSource(Store store) {
        return () -> store.view().revision().value();
    }

    @Bean
    ConcurrencyLimits concurrencyLimits(RosterProperties properties, Quotas quotas, MeterRegistry meters) {
        return ConcurrencyLimits.of(properties.caller().maxRequests(), properties.caller().maxStreams(), quotas,
                meters);
    }

    @Bean
    BodyBudget bodyBudget(RosterProperties properties, MeterRegistry meters) {
        return new BodyBudget(properties.work().bodyBytes(Runtime.getRuntime().maxMemory()), meters);
    }
}
