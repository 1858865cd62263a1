package dev.roster.server.boot;

import dev.roster.server.config.Emergencies;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.coordination.ClaimDirectory;
import dev.roster.server.overview.NamespaceSummaries;
import dev.roster.server.overview.Search;
import dev.roster.server.overview.Timeline;
import dev.roster.server.registry.HealthSurvey;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.InstanceHistory;
import dev.roster.server.store.Store;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
/** The search, and the overview of a namespace. */
@Configuration(proxyBeanMethods = false)
class OverviewConfiguration {

    @Bean
    Search search(Store store, HealthSurvey survey) {
        return new Search(store, survey);
    }

    @Bean
    NamespaceSummaries situations(Store store, HealthSurvey survey, ItemAdoptions items, ChangeSets changeSets,
            GrayReleases grayReleases, ClaimDirectory claims, Emergencies emergencies, HostMaintenances hosts,
            InstantSource clock) {
        return new NamespaceSummaries(store, survey, items, changeSets, grayReleases, claims, emergencies, hosts,
                clock);
    }

    @Bean
    Timeline timeline(Store store, ChangeSets changeSets, GrayReleases grayReleases, HostMaintenances hosts,
            InstanceHistory history) {
        return new Timeline(store, changeSets, grayReleases, hosts, history);
    }
}
