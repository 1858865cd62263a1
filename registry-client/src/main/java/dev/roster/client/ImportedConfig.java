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

    /**
     * Returns the server's response while it denies access to this item. Always empty unless the client
     * {@linkplain RosterClientBuilder#isolateDeniedItems isolates denied items}.
     */
    Optional<RosterRejectedException> denial();
}
