package dev.roster.console.gateway;

import dev.roster.api.security.ConsoleSessionRequest;
import dev.roster.api.security.ConsoleSessionState;
import java.util.Optional;

/**
 * The encrypted sessions that the server keeps for all consoles. Every method blocks and throws
 * {@link GatewayException}.
 */
public interface SessionStore {

    /** Stores a new session, at version 1. */
    void open(AccessToken token, String handle, ConsoleSessionRequest session);

    /** Returns a session and keeps it alive; empty if it has ended. */
    Optional<ConsoleSessionState> find(String handle);

    /** Returns whether the caller now holds the lock; false if another does, or the version is not the current one. */
    boolean lock(String handle, long version);

    /** Stores the version after {@code version}, and unlocks the session. */
    void replace(AccessToken token, String handle, long version, ConsoleSessionRequest session);

    /** Ends a session, and revokes its token. */
    void close(String handle);
}
