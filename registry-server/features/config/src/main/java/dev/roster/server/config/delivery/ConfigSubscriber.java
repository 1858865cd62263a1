package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import java.time.Instant;

/**
 * An application that subscribes to an item.
 *
 * @param namespace where both are
 * @param all its full report
 * @param report its report on this item
 * @param since since when that has been unchanged
 */
record ConfigSubscriber(NamespaceName namespace, ClientReport all, ItemReport report, Instant since) {

    boolean isWell(ClientHealth health) {
        String service = all.service();
        String instance = all.instance();
        if (service == null || instance == null) {
            service = all.application();
            instance = all.client().value();
        }
        return all.healthy() && (service == null || health.isWell(namespace, service, instance));
    }

    ItemKey item() {
        return new ItemKey(namespace, report.item());
    }

    ConfigSubscriber after(long rotation) {
        return rotation == 0 ? this : new ConfigSubscriber(namespace, all, report.after(rotation), since);
    }

    Client named() {
        return new Client(all.client(), all.application(), report, since, all.service(), all.instance());
    }
}
