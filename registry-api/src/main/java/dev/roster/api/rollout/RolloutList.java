package dev.roster.api.rollout;

import java.util.List;

/**
 * The rollouts of a namespace.
 *
 * @param active how many are running or paused, including those beyond the limit
 * @param items those first, then the ended ones; each the newest first
 */
public record RolloutList(int active, List<Rollout> items) {

    public RolloutList {
        items = List.copyOf(items);
    }
}
