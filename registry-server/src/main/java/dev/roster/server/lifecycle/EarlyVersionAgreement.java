package dev.roster.server.lifecycle;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the members agree early on the data version that foreign registrations need. The agreement needs all members, so
 * at the first registration it could fail, and some clients never register again. Not thread-safe.
 */
public final class EarlyVersionAgreement implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(EarlyVersionAgreement.class);

    private final Store store;
    private final BooleanSupplier ready;
    private List<String> awaited = List.of();

    public EarlyVersionAgreement(Store store, BooleanSupplier ready) {
        this.store = store;
        this.ready = ready;
    }

    @Override
    public void run() {
        if (!DataVersion.ORIGINS.isAfter(store.dataVersion()) || !ready.getAsBoolean()) {
            return;
        }
        try {
            Outcome.await(store.agreeOn(DataVersion.ORIGINS));
        } catch (DataVersionUnknownException e) {
            if (!e.members().equals(awaited)) {
                awaited = e.members();
                log.warn("Clients of Eureka and Consul cannot register yet: {}. Start or upgrade these members",
                        e.getMessage());
            }
        } catch (StoreException e) {
            log.debug("The members could not agree on data version {}; they try again", DataVersion.ORIGINS, e);
        }
    }
}
