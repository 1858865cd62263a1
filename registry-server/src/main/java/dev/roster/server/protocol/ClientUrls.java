package dev.roster.server.protocol;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.Peers;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Where each member serves the clients of a protocol. Members ask one another, since what is stored would come back with a backup in another
 * cluster. The last answer of a member that is away is kept, so that a check of all addresses notices it. Thread-safe.
 */
public final class ClientUrls {

    /** A member that works answers within milliseconds, and some clients give up after a second. */
    private static final long PATIENCE_MILLIS = 500;

    private final String subject;
    private final Peers peers;
    private final Supplier<Optional<URI>> own;
    private final Map<String, String> urls = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<?>> questions = new ConcurrentHashMap<>();

    /**
     * Makes it.
     *
     * @param own the URL of this member, empty until it listens
     */
    public ClientUrls(String protocol, Peers peers, Supplier<Optional<URI>> own) {
        this.subject = "client-url/" + protocol;
        this.peers = peers;
        this.own = own;
    }

    /** Begins to answer the others. */
    public void open() {
        peers.answer(subject, _ -> own.get().map(URI::toString).orElse("").getBytes(StandardCharsets.UTF_8));
    }

    /** Asks all others anew, without waiting, and forgets those that have left. */
    public void refresh() {
        Set<String> others = peers.others();
        urls.keySet().retainAll(others);
        questions.keySet().retainAll(others);
        for (String member : others) {
            var _ = ask(member);
        }
    }

    /** Returns the URLs by member, without those that have never told one. Waits a moment for such as can be reached. */
    public Map<String, String> of(List<ClusterMember> members) {
        CompletableFuture<?>[] answers = members.stream().filter(ClusterMember::reachable).map(ClusterMember::id)
                .filter(member -> !member.equals(peers.self()) && !urls.containsKey(member)).map(this::ask)
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(answers).orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).exceptionally(_ -> null)
                .join();
        Map<String, String> all = new HashMap<>(urls);
        own.get().ifPresent(url -> all.put(peers.self(), url.toString()));
        return all;
    }

    /** One question at a time is on its way to a member, however many clients ask. */
    private CompletableFuture<?> ask(String member) {
        return questions.compute(member, (_, last) -> last != null && !last.isDone()
                ? last
                : peers.ask(member, subject, new byte[0]).thenAccept(url -> {
                    if (url.length > 0) {
                        urls.put(member, new String(url, StandardCharsets.UTF_8));
                    }
                }));
    }
}
