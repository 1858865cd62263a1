package dev.roster.server.api.wire;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.BindingError;
import dev.roster.api.config.ItemClient;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.ItemAdoption;
import java.util.List;
import org.jspecify.annotations.Nullable;
/** Maps the adoption of items by applications to API records. */
public final class AdoptionRecords {
    private AdoptionRecords() {}

    /** Returns an item as a list shows it. */
    public static AdoptionSummary summary(ItemAdoption one) {
        ReleaseEntry current = one.current();
        Adoption.Client example = one.example();
        return new AdoptionSummary(one.item().namespace().value(), one.item().name().value(),
                ConfigRecords.format(current.format()), current.version(), current.comment(), current.publishedAt(),
                current.publishedBy(), one.gray().isPresent() ? one.gray().getAsLong() : null, one.details().owner(),
                one.details().labels(), AdoptionSummary.Status.valueOf(one.status().name()), one.clients(), one.well(),
                one.failed(), example == null ? null : client(example));
    }

    /** Returns an application's report on an item. */
    public static ItemClient client(Adoption.Client client) {
        return client(client, null);
    }

    /** Returns an application's report on an item, with its profiles. */
    public static ItemClient client(Adoption.Client client, @Nullable List<String> profiles) {
        ItemReport report = client.report();
        return new ItemClient(client.client().value(), client.application(), report.fetched(), report.applied(),
                errors(report), client.reportedAt(), profiles);
    }

    /** Returns what an application could not apply. */
    public static List<BindingError> errors(ItemReport report) {
        return report.errors().stream()
                .map(error -> new BindingError(error.property().isEmpty() ? null : error.property(), error.message()))
                .toList();
    }
}
