package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import java.time.Instant;
import java.util.Comparator;

/**
 * An application that subscribes to an item.
 *
 * @param namespace where both are
 * @param all its full report
 * @param report its report on this item
 * @param since since when that has been unchanged
 */
record ConfigSubscriber(NamespaceName namespace, ClientReport all, ItemReport report, Instant since) {
    static final Comparator<ConfigSubscriber> BY_NAME = Comparator.comparing(one -> one.all.client());

    boolean isWell(ClientHealth health) {
        String application = all.application();
        return all.healthy() && (application == null || health.isWell(namespace, application, all.client()));
    }

    Client named() {
        return new Client(all.client(), all.application(), report, since);
    }
}
