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
 * The URL at which each member serves a protocol. Members ask one another, because a stored URL would be restored into
 * another cluster with a backup. The last URL of an unreachable member is kept, so that a client's check of all
 * endpoints notices the outage. Thread-safe.
 */
public final class ClientUrls {

    /** A healthy member responds within milliseconds, and some clients give up after a second. */
    private static final long PATIENCE_MILLIS = 500;

    private final String subject;
    private final Peers peers;
    private final Supplier<Optional<URI>> own;
    private final Map<String, String> urls = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<?>> questions = new ConcurrentHashMap<>();

    /** @param own the URL of this member, empty until it listens */
    public ClientUrls(String protocol, Peers peers, Supplier<Optional<URI>> own) {
        this.subject = "client-url/" + protocol;
        this.peers = peers;
        this.own = own;
    }

    /** Starts responding to the other members. */
    public void open() {
        peers.answer(subject, _ -> own.get().map(URI::toString).orElse("").getBytes(StandardCharsets.UTF_8));
    }

    /** Asks all other members again, without waiting, and forgets those that have left. */
    public void refresh() {
        Set<String> others = peers.others();
        urls.keySet().retainAll(others);
        questions.keySet().retainAll(others);
        for (String member : others) {
            var _ = ask(member);
        }
    }

    /** Returns the known URLs by member. Waits briefly for reachable members. */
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

    /** At most one request per member is in flight, however many clients ask. */
    private CompletableFuture<?> ask(String member) {
        return questions.compute(member, (_, last) -> last != null && !last.isDone()
                ? last
                : peers.askConstant(member, subject).thenAccept(url -> {
                    if (url.length > 0) {
                        urls.put(member, new String(url, StandardCharsets.UTF_8));
                    }
                }));
    }
}
