package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import java.time.Instant;
import java.util.Objects;

/**
 * An application that subscribes to an item.
 *
 * @param all its full report
 * @param report its report on this item
 * @param since since when that has been unchanged
 * @param at when the report came last
 */
record ConfigSubscriber(ReportSender sender, ClientReport all, ItemReport report, Instant since, Instant at) {

    ClientHealth.Standing standing(ClientHealth health) {
        NamespaceName home = sender.home();
        boolean named = all.service() != null && all.instance() != null;
        String service = named ? all.service() : all.application();
        return home == null || service == null
                ? ClientHealth.Standing.UNREGISTERED
                : health.of(home, service, named ? Objects.requireNonNull(all.instance()) : all.client().value(), at);
    }

    ItemKey item() {
        return new ItemKey(all.namespace(), report.item());
    }

    ConfigSubscriber after(long rotation) {
        return rotation == 0 ? this : new ConfigSubscriber(sender, all, report.after(rotation), since, at);
    }

    Client named() {
        return named(since, sender.isApplication());
    }

    /** A service that is not the sender's in this namespace is left out, so that no client passes for an instance of another. */
    Client named(Instant reportedAt, boolean counts) {
        return new Client(all.client(), all.application(), report, reportedAt,
                counts && all.namespace().equals(sender.home()) ? all.service() : null, all.instance(), counts);
    }
}
