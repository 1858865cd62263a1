package dev.roster.console.delivery;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ClientStates;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clients that have loaded a version without errors, by state.
 *
 * @param byState the states that any client is in, the most urgent first
 */
public record StateCounts(Map<ClientState, Integer> byState) {

    public static final StateCounts NONE = new StateCounts(Map.of());

    /** Returns the counts of an item's current and gray version. */
    public static StateCounts of(AdoptionSummary item) {
        return of(item.states(), item.applied());
    }

    /** Returns the counts of one version. */
    public static StateCounts of(AdoptedVersion version) {
        return of(version.states(), Math.max(0, version.clients() - version.failed()));
    }

    /** Without states, as in a timeline, all clients count as having only loaded the version. */
    private static StateCounts of(@Nullable ClientStates states, int otherwise) {
        return NONE.plus(new StateCounts(states == null
                ? Map.of(ClientState.LOADED, otherwise)
                : Map.of(ClientState.NEEDS_RESTART, states.needsRestart(), ClientState.OVERRIDDEN, states.overridden(),
                        ClientState.UNKNOWN, states.unknown(), ClientState.LOADED, states.loaded(),
                        ClientState.NOT_USED, states.notUsed(), ClientState.IN_EFFECT, states.inEffect())));
    }

    /** Returns the sum of both. */
    public StateCounts plus(StateCounts other) {
        Map<ClientState, Integer> sum = new EnumMap<>(ClientState.class);
        sum.putAll(byState);
        other.byState.forEach((state, clients) -> sum.merge(state, clients, Integer::sum));
        sum.values().removeIf(clients -> clients == 0);
        return new StateCounts(sum);
    }

    /** Returns how many clients there are in all states. */
    public int total() {
        return byState.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns whether every client waits for a restart, so that no start has proven the version. */
    public boolean isUntried() {
        return byState.keySet().equals(Set.of(ClientState.NEEDS_RESTART));
    }

    /** Returns how many clients are in a state. */
    public int in(ClientState state) {
        return byState.getOrDefault(state, 0);
    }
}
