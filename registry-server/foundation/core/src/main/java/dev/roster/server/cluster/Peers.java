package dev.roster.server.cluster;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Request-response messaging between members, for state that each keeps only in memory. Messages are a few kilobytes at
 * most. Thread-safe.
 */
public interface Peers {

    /** Returns the id of this member. */
    String self();

    /** Returns the ids of all other members, reachable or not, except read replicas that the leader finds down. */
    Set<String> others();

    /**
     * Registers the handler for requests from other members.
     *
     * @param subject the request type
     * @param answer called with each request, on a thread that may block; if it throws, the sender gets no response
     */
    void answer(String subject, UnaryOperator<byte[]> answer);

    /**
     * Sends a request to another member.
     *
     * @return completed within two seconds; fails with
     *     {@link dev.roster.server.store.StoreException.StoreUnavailableException} if there is no response, as from a
     *     member that is unreachable or does not know the subject yet
     */
    CompletableFuture<byte[]> ask(String member, String subject, byte[] question);

    /** Asks for a value that does not change while the member runs, once it is not empty. It may come from a cache. */
    default CompletableFuture<byte[]> askConstant(String member, String subject) {
        return ask(member, subject, new byte[0]);
    }
}
