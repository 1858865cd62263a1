package dev.roster.server.agent.cache;

import dev.roster.server.agent.Wire;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** State that outlasts a restart, as JSON in a cache. It must outlast any token, so only file permissions protect it. */
public final class SavedList<T> {
    private static final Logger log = LoggerFactory.getLogger(SavedList.class);

    private final AnswerCache store;
    private final String name;
    private final TokenIdentity.Slot slot;
    private final Class<T[]> type;

    /** @param name ends with the version of the format */
    public SavedList(AnswerCache store, String name, Class<T[]> type) {
        this.store = store;
        this.name = name;
        this.slot = new TokenIdentity("consul").slot(name);
        this.type = type;
    }

    public List<T> read() {
        try {
            return store.find(slot).map(kept -> List.of(Wire.JSON.readValue(kept.content().array(), type)))
                    .orElse(List.of());
        } catch (JacksonException e) {
            log.warn("The saved Consul state {} cannot be read: register the services again", name);
            return List.of();
        }
    }

    /** Replaces it in memory; returns false if it is too large. */
    public boolean write(List<T> items) {
        store.put(slot, Wire.JSON.writeValueAsBytes(items), 0);
        return store.has(slot);
    }

    /** Writes changes to disk, and keeps the list from expiring. Call it periodically too. */
    public void flush() {
        var _ = store.confirm(slot);
        store.flush();
    }
}
