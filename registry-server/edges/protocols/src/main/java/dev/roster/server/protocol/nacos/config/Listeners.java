package dev.roster.server.protocol.nacos.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.ItemSignals.Subscription;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Push;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one connection listens to. A push only names a configuration; the client then listens again, and so learns whether its md5
 * differs. Belongs to the thread of the connection.
 */
final class Listeners {

    /** Limit (Nacos): Configuration patterns that a connection watches. */
    static final int MAX_PATTERNS = 20;

    private static final String CONTEXTS = "configListenContexts";

    private final ClientConnection connection;
    private final Configs configs;
    private final ItemSignals signals;
    private final Executor readers;
    private final Map<Listened, Subscription> listened = new HashMap<>();
    private final Map<NamePattern, FuzzyWatch> watches = new HashMap<>();

    /** Clients find their listeners by their own spelling of the tenant. */
    private record Listened(String tenant, NacosName name) {

        ObjectNode json() {
            return Json.object().put("dataId", name.dataId()).put("group", name.group()).put("tenant", tenant);
        }
    }

    Listeners(ClientConnection connection, Configs configs, ItemSignals signals, Executor readers) {
        this.connection = connection;
        this.configs = configs;
        this.signals = signals;
        this.readers = readers;
    }

    static String tenant(Fields fields) {
        return fields.objects(CONTEXTS).stream().findFirst().map(first -> first.text("tenant")).orElse("");
    }

    /** Begins or ends listening to names. */
    CompletableFuture<ObjectNode> listen(Caller caller, Request request) {
        Map<NacosName, String> known = new LinkedHashMap<>();
        for (Fields context : request.fields().objects(CONTEXTS)) {
            Configs.requireTenant(request, context.text("tenant"));
            // A client sends all its listeners together: rejecting an invalid name would silence the others.
            NacosName.ifValid(Configs.group(context, NacosName.DEFAULT_GROUP), context.text("dataId"))
                    .ifPresent(name -> known.put(name, context.text("md5")));
        }
        List<Listened> named = known.keySet().stream().map(name -> new Listened(request.tenant(), name)).toList();
        if (!request.fields().flag("listen", true)) {
            named.forEach(this::forget);
            named.forEach(connection::withdraw);
            return completedFuture(changes(request.tenant(), List.of()));
        }
        Configs.requireRoom(listened.size() + (int) named.stream().filter(one -> !listened.containsKey(one)).count());
        admit(caller, request);
        named.forEach(one -> follow(caller, request.namespace(), one));
        return configs.read(caller, request, Configs.client(request, connection.labels()),
                reading -> changes(request.tenant(), configs.changed(reading, known)));
    }

    /** Begins or ends watching a pattern. A client repeats this with the names that it knows. */
    CompletableFuture<ObjectNode> watch(Caller caller, Request request) {
        NamePattern pattern = NamePattern.watched(request.fields());
        if (request.fields().text("watchType").equals("CANCEL_WATCH")) {
            unwatch(pattern);
            return completedFuture(Json.object());
        }
        if (watches.size() >= MAX_PATTERNS && !watches.containsKey(pattern)) {
            throw NacosError.tooManyPatterns(MAX_PATTERNS);
        }
        admit(caller, request);
        FuzzyWatch watch = new FuzzyWatch(connection, pattern, request.fields(), readers);
        unwatch(pattern);
        watches.put(pattern, watch);
        return configs.read(caller, request, GrayClient.UNKNOWN, reading -> reading).thenApplyAsync(reading -> {
            watch.start(reading, signals, request.namespace());
            return Json.object();
        }, connection.peer().executor());
    }

    void close() {
        List.copyOf(listened.keySet()).forEach(this::forget);
        List.copyOf(watches.keySet()).forEach(this::unwatch);
    }

    private void admit(Caller caller, Request request) {
        caller.requireSomewhere(Role.READER, request.namespace(), Kind.ITEMS);
        if (!connection.isOpen()) {
            throw new CancellationException("the connection has ended");
        }
        connection.bind(caller, request);
    }

    /** It replaces an earlier subscription, since the caller may have more rights now. */
    private void follow(Caller caller, NamespaceName namespace, Listened one) {
        Subscription subscription = signals.follow(Configs.readable(caller, namespace, List.of(one.name)),
                () -> connection.push(one,
                        () -> listened.containsKey(one) ? new Push("ConfigChangeNotifyRequest", one.json()) : null));
        forget(one);
        listened.put(one, subscription);
        connection.peer().hold(Configs.LISTENER_BYTES);
    }

    private void forget(Listened one) {
        Subscription subscription = listened.remove(one);
        if (subscription != null) {
            subscription.cancel();
            connection.peer().release(Configs.LISTENER_BYTES);
        }
    }

    private void unwatch(NamePattern pattern) {
        Optional.ofNullable(watches.remove(pattern)).ifPresent(FuzzyWatch::close);
    }

    private static ObjectNode changes(String tenant, List<NacosName> names) {
        ObjectNode answer = Json.object();
        answer.putArray("changedConfigs")
                .addAll(names.stream().map(name -> new Listened(tenant, name).json()).toList());
        return answer;
    }
}
