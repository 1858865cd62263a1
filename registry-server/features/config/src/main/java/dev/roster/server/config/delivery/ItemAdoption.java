package dev.roster.server.config.delivery;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An item in a listing, with its adoption.
 *
 * @param item which one
 * @param current its current version
 * @param details its labels, owner and description
 * @param gray the version staged by a gray release, empty if none is running
 * @param clients how many applications subscribe to it
 * @param well how many of them have applied the current or the gray version
 * @param failed how many report errors
 * @param example one that reports errors, null if the caller sees none
 * @param states the states of those that use the current or the gray version without errors
 * @param stateExample the most urgent of them that reports a property that is not in effect, null if none is known
 */
public record ItemAdoption(ItemKey item, ReleaseEntry current, ItemDetails details, OptionalLong gray, int clients,
        int well, int failed, Adoption.@Nullable Client example, StateCounts states,
        Adoption.@Nullable Client stateExample) {

    /** An item's overall status, most urgent first. */
    public enum Status {
        /** An application reports errors. */
        FAILED,
        /** A gray release is running, or an application has not applied the current version yet. */
        CHANGING,
        /** All subscribers have applied it. */
        APPLIED,
        /** It has no subscribers. */
        UNUSED
    }

    /** Returns the most urgent status that applies. */
    public Status status() {
        if (failed > 0) {
            return Status.FAILED;
        }
        if (gray.isPresent() || well < clients) {
            return Status.CHANGING;
        }
        return clients == 0 ? Status.UNUSED : Status.APPLIED;
    }
}
