package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ClientReport.ItemReport;

/** Told how configuration makes its way from this member to applications. Called by threads that serve, so it must not wait. */
public interface DeliveryObserver {

    /** A stream has handed the items that a revision changed to its connection. */
    void sent(long revision);

    /**
     * An application says something else of an item than before.
     *
     * @param known whether this member had a report of it before
     */
    void reported(ClientReport report, ItemReport item, boolean known);
}
