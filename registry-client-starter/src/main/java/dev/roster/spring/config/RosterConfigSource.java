package dev.roster.spring.config;

import dev.roster.client.Watched.Origin;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.load.ImportedItems;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The versions of the items that an application imports. A bean of every application that imports {@code roster:}. Thread-safe. */
public final class RosterConfigSource {

    private final ImportedItems items;

    /** For the starter's own use. */
    public RosterConfigSource(ImportedItems items) {
        this.items = items;
    }

    /**
     * The state of an item in the application.
     *
     * @param item the item
     * @param origin where the current version comes from
     * @param applied the version that the application uses, 0 if none
     * @param current the version last received from Roster, 0 if there is none
     * @param rejected the version that could not be applied, null if the last one was applied
     * @param reason why it was rejected, null if it was not
     * @param problems the properties at fault, where known
     */
    public record Report(ItemName item, Origin origin, long applied, long current, @Nullable Long rejected,
            @Nullable String reason, List<Problem> problems) {}

    /** Returns the state of each item, by name, without the items that the application may not read. */
    public List<Report> reports() {
        return items.reports();
    }
}
