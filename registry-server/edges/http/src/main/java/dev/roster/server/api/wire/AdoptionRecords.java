package dev.roster.server.api.wire;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.BindingError;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ClientStates;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.PendingClient;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.ItemAdoption;
import dev.roster.server.config.delivery.PropertyStates;
import dev.roster.server.config.delivery.StateCounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the adoption of items by applications to API records. */
public final class AdoptionRecords {
    private AdoptionRecords() {}

    /** Returns an item as a list shows it. */
    public static AdoptionSummary summary(ItemAdoption one) {
        ReleaseEntry current = one.current();
        Adoption.Client example = one.example();
        Adoption.Client stateExample = one.stateExample();
        return new AdoptionSummary(one.item().namespace().value(), one.item().name().value(),
                ConfigRecords.format(current.format()), current.version(), current.comment(), current.publishedAt(),
                current.publishedBy(), one.gray().isPresent() ? one.gray().getAsLong() : null, one.details().owner(),
                one.details().labels(), AdoptionSummary.Status.valueOf(one.status().name()), one.clients(), one.well(),
                one.failed(), example == null ? null : client(example), states(one.states(), one.well()),
                stateExample == null ? null : client(stateExample));
    }

    /** Returns an application's report on an item. */
    public static ItemClient client(Adoption.Client client) {
        return client(client, null);
    }

    /** Returns an application's report on an item, with its profiles. */
    public static ItemClient client(Adoption.Client client, @Nullable List<String> profiles) {
        ItemReport report = client.report();
        PropertyStates properties = report.properties();
        boolean reported = properties.worst() != DeliveryState.LOADED;
        return new ItemClient(client.client().value(), client.application(), report.fetched(), report.applied(),
                errors(report), client.reportedAt(), profiles, client.service(), client.instance(),
                ClientState.valueOf(report.state().name()),
                reported ? properties.listed().stream().map(AdoptionRecords::property).toList() : null,
                reported ? properties.total() : null, report.revision() == 0 ? null : report.revision(),
                (report.revision() == 0 || report.rotatedAt() == 0) ? null : report.hasOlderSecrets());
    }

    /** Returns an application that has not applied the current version. */
    public static PendingClient pending(Adoption.Client pending) {
        ItemClient one = client(pending);
        return new PendingClient(one.client(), one.application(), one.fetchedVersion(), one.appliedVersion(),
                one.errors(), one.reportedAt(), one.service(), one.instance(), one.state(), one.properties(),
                one.propertyCount());
    }

    /** Returns the counts by state, given how many of the clients count as applied. */
    public static ClientStates states(StateCounts counts, int applied) {
        return new ClientStates(counts.needsRestart(), counts.overridden(), counts.unknown(), counts.loaded(applied),
                counts.notUsed(), counts.inEffect());
    }

    private static PropertyReport property(PropertyStates.Property one) {
        return new PropertyReport(one.name(), PropertyState.valueOf(one.state().name()), one.detail(), one.version());
    }

    private static List<BindingError> errors(ItemReport report) {
        return report.errors().stream()
                .map(error -> new BindingError(error.property().isEmpty() ? null : error.property(), error.message()))
                .toList();
    }
}
