package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ClientReport.ItemReport;

/** Observes configuration delivery from this member to applications. Called on serving threads; must not block. */
public interface DeliveryObserver {

    /** A stream has handed the items that a revision changed to its connection. */
    void sent(long revision);

    /**
     * An application's report on an item has changed.
     *
     * @param known whether this member had a report of it before
     */
    void reported(ClientReport report, ItemReport item, boolean known);
}
