package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import dev.roster.server.agent.Wire;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * Groups streams that have the same token, query, services and items. Thread-safe.
 *
 * <p>Each stream starts with an upstream of its own, so the servers admit every client and build its snapshot. It is
 * merged afterwards. The server ends a merged stream before anything that differs between its clients, such as a gray
 * release step; they resume separately and are merged again. The agent thus makes no access or release decisions.
 */
final class StreamGroups {
    private static final Pattern ACKNOWLEDGEMENT = Pattern.compile(Streams.PATH + "/([^/]+)/acknowledgement");

    private final Servers servers;
    private final Semaphore room;
    private final Executor executor;

    /** Guarded by itself. */
    private final Map<Subscription, List<StreamGroup>> groups = new HashMap<>();
    private final Map<String, Member> byWatch = new ConcurrentHashMap<>();
    private final Map<String, Member> bySubscriber = new ConcurrentHashMap<>();

    record Subscription(String token, String target, Set<?> services, Set<?> items) {}

    /**
     * @param watch the stream's name as its client knows it
     * @param subscriber its token's id and its subscriber name; empty without a name
     */
    record Member(Subscription subscription, StreamGroup group, LocalStream stream, String watch, String subscriber) {}

    StreamGroups(Servers servers, Semaphore room, Executor executor, MeterRegistry meters) {
        this.servers = servers;
        this.room = room;
        this.executor = executor;
        Gauge.builder("roster.agent.streams.merged",
                () -> byWatch.values().stream().filter(one -> one.stream.mergedWatch() != null).count())
                .description("Local watch streams that are served by a merged stream").register(meters);
    }

    Member join(Subscription subscription, UpstreamRequest request, WatchRequest wanted, String logLevels,
            UpstreamResponse reply) {
        synchronized (groups) {
            List<StreamGroup> equal = groups.computeIfAbsent(subscription, _ -> new ArrayList<>());
            if (equal.stream().noneMatch(StreamGroup::hasRoom)) {
                equal.add(new StreamGroup(servers, room, executor, request, wanted));
            }
            StreamGroup group = equal.stream().filter(StreamGroup::hasRoom).findFirst().orElseThrow();
            Member member = new Member(subscription, group, group.add(wanted, logLevels, reply),
                    reply.header("Roster-Watch"),
                    wanted.subscriber() == null ? "" : subscription.token + " " + wanted.subscriber());
            byWatch.put(member.watch, member);
            if (!member.subscriber.isEmpty()) {
                Member earlier = bySubscriber.put(member.subscriber, member);
                if (earlier != null) {
                    earlier.stream.supersede();
                }
            }
            return member;
        }
    }

    void leave(Member member) {
        member.stream.close();
        byWatch.remove(member.watch, member);
        bySubscriber.remove(member.subscriber, member);
        synchronized (groups) {
            if (member.group.remove(member.stream)) {
                groups.computeIfPresent(member.subscription, (_, equal) -> {
                    equal.remove(member.group);
                    return equal.isEmpty() ? null : equal;
                });
            }
        }
    }

    /** Sends any request; an acknowledgement goes by way of its stream's group. */
    UpstreamResponse send(UpstreamRequest request, byte[] body) throws RelayError {
        Matcher path = ACKNOWLEDGEMENT.matcher(request.target());
        Member member = request.method().equals("PUT") && path.matches() ? byWatch.get(path.group(1)) : null;
        return member == null
                ? servers.send(request)
                : member.group.acknowledge(member.stream, request, revisionOf(body));
    }

    private static long revisionOf(byte[] acknowledgement) {
        try {
            return Wire.JSON.readTree(acknowledgement).path("revision").asLong(0);
        } catch (JacksonException e) {
            // The server rejects it.
            return 0;
        }
    }
}
