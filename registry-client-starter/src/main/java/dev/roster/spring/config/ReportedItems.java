package dev.roster.spring.config;

import dev.roster.api.config.ItemDeliveryRequest;
import java.util.List;

/**
 * A part of the starter that applies items which are not imported as properties. They join the application's delivery
 * reports, by which gray releases advance or roll back.
 */
public interface ReportedItems {

    /** Returns the state of each item, all in the client's namespace. */
    List<ItemDeliveryRequest> deliveries();

    /** Sets the listener to call when {@link #deliveries} may have changed. */
    void onDelivery(Runnable listener);
}
