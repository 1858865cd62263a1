package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.registry.Wildcard;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Fuzzy watches of services, which clients of Nacos 3 have. */
public final class CatalogWatches implements Calls {
    /**
     * Limit (Nacos): Service patterns that a connection watches.
     *
     * <p>Per connection. Each costs a pass over all services of its tenant whenever one is added or removed.
     */
    private static final int MAX_PATTERNS = 20;

    /** About what a watch takes beside its names. */
    private static final long WATCH_BYTES = 2048;

    private static final String FIELD = "groupKeyPattern";
    private static final Pattern FORM = Pattern.compile("([^>]{0,128})>>([^>]{1,128})>>([^>]{1,128})");

    private final Lookups lookups;
    private final Executor lane;

    private record ServicePattern(String tenant, Wildcard group, Wildcard name) {
        static ServicePattern read(Fields fields) {
            Matcher parts = FORM.matcher(fields.text(FIELD));
            if (!parts.matches()) {
                throw new InvalidArgumentException(FIELD, fields.text(FIELD),
                        "tenant>>group>>service, each of at most 128 characters");
            }
            return new ServicePattern(parts.group(1), new Wildcard(parts.group(2)), new Wildcard(parts.group(3)));
        }

        Set<String> matching(RegistrySnapshot snapshot) {
            return snapshot.services().stream().map(GroupedName::of)
                    .filter(service -> group.matches(service.group()) && name.matches(service.name()))
                    .map(service -> tenant + "@@" + service).collect(Collectors.toSet());
        }
    }

    /** What ends each watch of a connection. Belongs to the thread of that connection. */
    private record Endings(Map<ServicePattern, Runnable> byPattern) {
        static Endings of(ClientConnection connection) {
            Endings endings = new Endings(new HashMap<>());
            connection.onEnd(_ -> List.copyOf(endings.byPattern.keySet()).forEach(endings::end));
            return endings;
        }

        void end(ServicePattern pattern) {
            Optional.ofNullable(byPattern.remove(pattern)).ifPresent(Runnable::run);
        }
    }

    /** Takes a single-threaded executor that lists the services for all watches. */
    public CatalogWatches(Lookups lookups, Executor lane) {
        this.lookups = lookups;
        this.lane = lane;
    }

    @Override
    public List<Call<ObjectNode>> rpcs() {
        return List.of(Call
                .rpc("NamingFuzzyWatchRequest", "NamingFuzzyWatchResponse", Operation.read("service.watch"),
                        this::answer)
                .withTenant(fields -> ServicePattern.read(fields).tenant));
    }

    @Override
    public Set<String> abilities() {
        return Set.of("fuzzyWatch");
    }

    private CompletableFuture<ObjectNode> answer(Caller caller, Request request) {
        ServicePattern pattern = ServicePattern.read(request.fields());
        if (request.fields().text("watchType").equals("CANCEL_WATCH")) {
            request.connection().state(Endings.class, Endings::of).end(pattern);
            return completedFuture(Json.object());
        }
        CompletableFuture<RegistrySnapshot> current = lookups.current(caller, request);
        request.connection().bind(caller, request);
        return current.thenAcceptBothAsync(current.thenApplyAsync(pattern::matching, lane),
                (seen, names) -> begin(caller, request, pattern, seen, names), request.peer().executor())
                .thenApply(_ -> Json.object());
    }

    private void begin(Caller caller, Request request, ServicePattern pattern, RegistrySnapshot seen,
            Set<String> names) {
        ClientConnection connection = request.connection();
        Endings endings = connection.state(Endings.class, Endings::of);
        endings.end(pattern);
        if (!connection.isOpen()) {
            return;
        }
        if (endings.byPattern.size() >= MAX_PATTERNS) {
            throw NacosError.tooManyPatterns(MAX_PATTERNS);
        }
        CatalogWatch watch = new CatalogWatch(connection, request.fields().text(FIELD), request.fields());
        Subscription subscription = new Subscription(lookups.index(caller, request.namespace()), caller, null, lane,
                now -> {
                    Set<String> present = pattern.matching(now);
                    connection.peer().executor().execute(() -> watch.show(present));
                });
        connection.peer().hold(WATCH_BYTES);
        endings.byPattern.put(pattern, () -> {
            subscription.end();
            watch.end();
            connection.peer().release(WATCH_BYTES);
        });
        watch.show(names);
        subscription.followFrom(seen);
    }
}
