package dev.roster.server.federation;

import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import java.io.IOException;

/** The way to a data center that is followed. For one thread. */
@FunctionalInterface
public interface Remote {
    /**
     * Asks for changes, and waits for the answer.
     *
     * @throws IOException if there is none; its message is for operators, and has no secret
     */
    FollowedChanges ask(FollowRequest request) throws IOException, InterruptedException;
}
