package dev.roster.console.fake;

import dev.roster.api.security.ConsoleSessionRequest;
import dev.roster.api.security.ConsoleSessionState;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.SessionStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The sessions of a {@link FakeRoster}. Unlike the server's, they have no limits, never expire, and a lock lasts until
 * the data is replaced.
 */
final class FakeSessions implements SessionStore {
    private final FakeRoster server;
    private final Map<String, Stored> sessions = new HashMap<>();

    private record Stored(AccessToken token, ConsoleSessionState state, boolean locked) {}

    FakeSessions(FakeRoster server) {
        this.server = server;
    }

    @Override
    public synchronized void open(AccessToken token, String handle, ConsoleSessionRequest session) {
        server.checkRoomForSession();
        sessions.put(handle, new Stored(token, new ConsoleSessionState(session.data(), 1), false));
    }

    @Override
    public synchronized Optional<ConsoleSessionState> find(String handle) {
        server.checkSessions();
        return Optional.ofNullable(sessions.get(handle)).map(Stored::state);
    }

    @Override
    public synchronized boolean lock(String handle, long version) {
        server.checkSessions();
        Stored stored = sessions.get(handle);
        if (stored == null || stored.locked() || stored.state().version() != version) {
            return false;
        }
        sessions.put(handle, new Stored(stored.token(), stored.state(), true));
        return true;
    }

    @Override
    public synchronized void replace(AccessToken token, String handle, long version, ConsoleSessionRequest session) {
        if (find(handle).filter(state -> state.version() == version).isEmpty()) {
            throw FakeRoster.refused(409, "conflict", "The session is at another version.", null);
        }
        sessions.put(handle, new Stored(token, new ConsoleSessionState(session.data(), version + 1), false));
    }

    @Override
    public synchronized void close(String handle) {
        server.checkSessions();
        Stored stored = sessions.remove(handle);
        if (stored != null) {
            server.revokeIfPresent(stored.token());
        }
    }
}
