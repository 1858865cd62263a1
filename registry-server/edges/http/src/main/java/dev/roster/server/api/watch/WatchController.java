package dev.roster.server.api.watch;

import dev.roster.api.watch.WatchMove;
import dev.roster.api.watch.WatchRequest;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.admission.NamespaceLoad;
import dev.roster.server.api.wire.ResponseBudget;
import dev.roster.server.config.ItemKey;
import dev.roster.server.feed.ChangeFeed;
import dev.roster.server.feed.ChangeFeed.Snapshot;
import dev.roster.server.feed.KeySelection;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.feed.WatchSelection;
import dev.roster.server.loglevel.LogLevels;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.CrashDetector;
import dev.roster.server.subscriber.SubscriberName;
import dev.roster.server.subscriber.Subscribers;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.ResponseStream;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Opens watch streams. Every rejection happens before the first byte; after that a stream can only end, and its reader
 * resume.
 */
@RestController
final class WatchController {

    /** Names the stream, for acknowledgements. */
    private static final String WATCH_HEADER = "Roster-Watch";

    private final ChangeFeed feed;
    private final ReadFence fence;
    private final WatchStreams streams;
    private final EventEncoder encoder;
    private final WatchLimits limits;
    private final Subscribers subscribers;
    private final Reauthorization reauthorization;
    private final NamespaceLoad load;
    private final ResponseBudget budget;
    private final LogLevels logLevels;
    private final StreamBalancer balancer;
    private final CrashDetector crashes;
    private final PartialSnapshots partial;

    WatchController(ChangeFeed feed, ReadFence fence, WatchStreams streams, EventEncoder encoder, WatchLimits limits,
            Subscribers subscribers, Reauthorization reauthorization, ConcurrencyLimits concurrency,
            ResponseBudget budget, LogLevels logLevels, StreamBalancer balancer, CrashDetector crashes,
            PartialSnapshots partial) {
        this.partial = partial;
        this.crashes = crashes;
        this.balancer = balancer;
        this.logLevels = logLevels;
        this.budget = budget;
        this.load = concurrency.namespaceStreams();
        this.feed = feed;
        this.fence = fence;
        this.streams = streams;
        this.encoder = encoder;
        this.limits = limits;
        this.subscribers = subscribers;
        this.reauthorization = reauthorization;
    }

    @PostMapping(path = "/api/v1/watch", consumes = MediaType.APPLICATION_JSON_VALUE, produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    @RequiresRole(value = Role.READER, anywhere = true)
    @NotAudited(because = "it only reads")
    void watch(Caller caller, ReadOptions options, @RequestParam(required = false) @Nullable String secrets,
            @RequestHeader(name = "Roster-Snapshot-For", required = false) @Nullable String snapshotFor,
            @RequestHeader(name = WatchRequestReader.LOG_LEVELS_HEADER, required = false) @Nullable String logLevelsFor,
            @RequestHeader(name = WatchMove.HEADER, required = false) @Nullable String movable,
            @RequestHeader(name = MergedClient.HEADER, required = false) @Nullable String mergedFor,
            @RequestHeader(name = WatchMove.TARGET_HEADER, required = false) @Nullable String moveTo,
            @RequestHeader(name = "Roster-Unlisted", required = false) @Nullable String unlisted,
            @RequestHeader(name = WatchRequest.INSTANCE_HEADER, required = false) @Nullable String instance,
            @RequestBody WatchRequest body, HttpServletRequest request,
            HttpServletResponse response) {
        balancer.requireTarget(moveTo);
        SecretsAccess access = SecretsAccess.of(caller, secrets);
        WatchSelection interest = WatchRequestReader.interest(body, caller.address(), snapshotFor,
                WatchRequestReader.logLevels(caller, logLevelsFor));
        access.check(interest);
        Long since = WatchRequestReader.since(body);
        SubscriberName name = WatchRequestReader.subscriber(body);
        List<MergedClient> merged = MergedClient.read(caller, mergedFor, body);
        InstanceKey announced = WatchRequestReader.announced(caller, instance);
        // An agent closes streams to merge them. It reports those that their application has closed.
        if (announced != null && isFromAgent(request)) {
            crashes.reportAlive(caller, announced);
        }
        long revision = fence.await(options.linearizable(),
                Math.max(since == null ? 0 : since, options.minRevision()));
        Runnable taken = load.take(Stream.of(interest.services().stream().map(ServiceKey::namespace),
                interest.items().stream().map(ItemKey::namespace),
                interest.keys().stream().map(KeySelection::namespace))
                .flatMap(Function.identity()).toList());
        WatchStream stream = open(caller, access, interest, taken);
        List<Subscribers.Connection> listed = new ArrayList<>(1);
        Runnable release = () -> {
            taken.run();
            listed.forEach(Subscribers.Connection::close);
        };
        boolean begun = false;
        try {
            // Register before the first event is built, so that a list of the service's subscribers misses no reader.
            if (merged.isEmpty() && name == null && "true".equals(unlisted)) {
                listed.add(subscribers.connectUnlisted(caller, interest.services()));
            } else if (merged.isEmpty()) {
                listed.add(subscribers.connect(caller, name, interest.services(), since == null ? 0 : since));
            } else {
                merged.forEach(one -> listed
                        .add(subscribers.connectMerged(caller, one.name(), interest.services(), one.acknowledged())));
                response.setHeader("Roster-Merged-Watches",
                        listed.stream().map(one -> one.id().toString()).collect(Collectors.joining(",")));
            }
            Set<ServiceKey> routed = interest.items().stream().flatMap(item -> RoutingItems.serviceOf(item).stream())
                    .collect(Collectors.toSet());
            listed.forEach(one -> one.watchesRulesOf(routed));
            stream.atEnd(release);
            response.setHeader(WATCH_HEADER, listed.getFirst().id().toString());
            // The Java client sends this header, and agents replace its value. Other programs rely on a complete snapshot.
            Function<Snapshot, byte[]> encode = "true".equals(movable) && announced == null
                    ? snapshot -> partial.encode(stream, name, snapshot, access)
                    : snapshot -> encoder.snapshot(snapshot, access);
            RevisionHeader.set(response, begin(stream, caller, interest, merged, since, revision, encode));
            if ("true".equals(movable) || "agent".equals(movable)) {
                streams.allowMove(stream);
            }
            if (announced != null && !isFromAgent(request)) {
                boolean proxied = Stream.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Proto", "Via")
                        .anyMatch(header -> request.getHeader(header) != null);
                stream.standFor(address -> crashes.opened(announced, address, proxied));
            }
            connect(stream, request, response);
            begun = true;
        } finally {
            if (!begun) {
                release.run();
                stream.end();
            }
        }
    }

    private static boolean isFromAgent(HttpServletRequest request) {
        return Collections.list(request.getHeaders("Via")).stream().anyMatch(via -> via.contains("roster-agent"));
    }

    private WatchStream open(Caller caller, SecretsAccess access, WatchSelection interest, Runnable taken) {
        try {
            Duration lifetime = reauthorization.bound(caller, limits.maxLifetime());
            return interest.hasOnlyLogLevels()
                    ? streams.openForLogLevels(CallerQuota.holder(caller), access, lifetime)
                    : streams.open(CallerQuota.holder(caller), access, lifetime);
        } catch (ProblemException e) {
            taken.run();
            throw e;
        }
    }

    /** Starts the events, and returns the revision at which they begin. */
    private long begin(WatchStream stream, Caller caller, WatchSelection interest, List<MergedClient> merged,
            @Nullable Long since, long revision, Function<Snapshot, byte[]> encode) {
        if (since != null) {
            stream.sayHowFar();
            follow(stream, caller, interest, merged, since);
            return revision;
        }
        Snapshot snapshot = feed.snapshot(caller, interest);
        WatchRequestReader.checkSize(snapshot, limits.maxSnapshotBytes());
        byte[] first = encode.apply(snapshot);
        if (interest.keys().isEmpty()) {
            stream.add(first);
        } else {
            stream.offer(first, budget);
        }
        follow(stream, caller, interest, merged, snapshot.revision());
        return snapshot.revision();
    }

    private void follow(WatchStream stream, Caller caller, WatchSelection interest, List<MergedClient> merged,
            long since) {
        InstanceKey instance = interest.logLevels();
        if (instance != null) {
            // A change before the subscription below is not lost: it starts at an earlier revision.
            stream.sendLogLevels(() -> encoder.logLevels(logLevels.receive(caller, instance)));
        }
        PacedSubscription.Source source = (after, listener) -> merged.isEmpty()
                ? feed.follow(caller, interest, after, listener)
                : feed.followMerged(caller, interest,
                        merged.stream().map(MergedClient::logLevels).filter(Objects::nonNull).toList(), after,
                        listener);
        stream.follow(interest.keys().isEmpty()
                ? source.follow(since, stream)
                : PacedSubscription.begin(stream, budget, source, since));
    }

    private static void connect(WatchStream stream, HttpServletRequest request, HttpServletResponse response) {
        response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.setHeader("Cache-Control", "no-store");
        // Makes buffering reverse proxies (nginx) forward each event immediately.
        response.setHeader("X-Accel-Buffering", "no");
        ResponseStream.open(request, stream);
    }
}
