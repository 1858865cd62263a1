package dev.roster.server.federation;

import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import java.io.IOException;

/** The connection to a followed data center. Not thread-safe. */
@FunctionalInterface
public interface Remote {
    /**
     * Requests changes and blocks for the response.
     *
     * @throws IOException on failure; its message is for operators and contains no secret
     */
    FollowedChanges ask(FollowRequest request) throws IOException, InterruptedException;
}
