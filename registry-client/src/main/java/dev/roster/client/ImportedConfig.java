package dev.roster.client;

import dev.roster.api.watch.ConfigState;
import java.util.Optional;

/**
 * A watched configuration item whose versions the application validates before accepting them. A version becomes the
 * last good copy when it is {@linkplain #accept accepted}, not when it is received. Thread-safe; no method but
 * {@link #await} blocks.
 */
public interface ImportedConfig extends Watched<ConfigState> {

    /** Returns the last good copy: the state that this run of the program, or an earlier one, accepted last. */
    Optional<ConfigState> lastGood();

    /** Makes a state of this item the last good copy. */
    void accept(ConfigState state);

    /** Records that the program has started with the last good copy, which proves the values that are read only once. */
    default void markStarted() {}

    /**
     * Returns the state that the program last {@linkplain #markStarted started with}. It is older than the last good copy
     * if a version was accepted since. May be empty if the two are equal.
     */
    default Optional<ConfigState> lastStarted() {
        return Optional.empty();
    }

    /**
     * Returns the server's response while it denies access to this item. Always empty unless the client
     * {@linkplain RosterClientBuilder#isolateDeniedItems isolates denied items}.
     */
    Optional<RosterRejectedException> denial();
}
