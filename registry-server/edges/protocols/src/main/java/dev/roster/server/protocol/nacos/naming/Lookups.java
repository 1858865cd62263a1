package dev.roster.server.protocol.nacos.naming;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Serves service lookups from the index of their tenant. Thread-safe; never blocks. */
public final class Lookups {
    /** Maximum indexed tenants at a time; an idle index is dropped. */
    private static final int MAX_TENANTS = 1024;

    /** Above this, only non-empty tenants get an index, so that made-up names cannot crowd out real ones. */
    private static final int MAX_TENANTS_FOR_EMPTY = 256;

    private static final int MAX_CACHED_CHARACTERS = 8 * 1024 * 1024;
    private static final int POLL_MILLIS = 10_000;

    /**
     * Clients drop a response whose {@code lastRefTime} is less than that of the one before, and clocks of members
     * differ. So it is the revision, added to a time later than any that a client has received from Nacos.
     */
    private static final long REF_TIME_BASE = 4_000_000_000_000L;

    private final RegistryIndexes indexes;
    private final Namespaces namespaces;
    private final CallPipeline gate;

    /** By identity: the index keeps the same object until the instance changes. */
    private final Cache<RegisteredInstance, SerializedString> written = Caffeine.newBuilder().weakKeys()
            .executor(Runnable::run)
            .maximumWeight(MAX_CACHED_CHARACTERS)
            .weigher((RegisteredInstance _, SerializedString json) -> json.charLength()).build();

    /** A change is pushed to all subscribers of its service, and most of them have the same query. */
    private final Cache<Version, Hosts> lists = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_CACHED_CHARACTERS)
            .weigher((Version version, Hosts hosts) -> (int) version.query.bytes() + hosts.json.charLength()).build();

    private record Version(Query query, long changedAt) {}

    private record Hosts(SerializedString json, boolean protecting) {}

    /** Some of the names of a group's services, and how many it has. */
    record Page(int count, List<String> names) {}

    public Lookups(RegistryIndexes indexes, Namespaces namespaces, CallPipeline gate) {
        this.gate = gate;
        this.indexes = indexes;
        this.namespaces = namespaces;
    }

    ProtocolReads.Recorder reads(Caller caller, Request request) {
        return gate.reads(caller).declaring(Request.application(request.fields().text("app", request.header("app"))),
                null);
    }

    /** Records a lookup, unless there is no such service: made-up names would fill the list. */
    RegistrySnapshot lookedUp(Caller caller, Request request, Query query, RegistrySnapshot snapshot) {
        query.find(snapshot).ifPresent(service -> reads(caller, request).read(service.key().place()));
        return snapshot;
    }

    RegistryIndex index(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        Set<NamespaceName> indexed = indexes.namespaces();
        if (!indexed.contains(namespace)) {
            int count = indexed.size();
            if (count >= MAX_TENANTS
                    || (count >= MAX_TENANTS_FOR_EMPTY && !namespaces.list(caller).names().contains(namespace))) {
                throw new ProblemException(ProblemReport.of(ProblemKind.OVERLOADED,
                        "This member has been asked for the services of " + count
                                + " tenants in the last minutes. It serves up to " + MAX_TENANTS
                                + ", but no further empty ones"));
            }
        }
        return indexes.borrow(namespace);
    }

    CompletableFuture<RegistrySnapshot> current(Caller caller, Request request) {
        return index(caller, request.namespace()).current(caller);
    }

    private Hosts hosts(Query query, RegistrySnapshot snapshot) {
        List<RegisteredInstance> enabled = query.instances(snapshot)
                .filter(instance -> instance.status().isMeantToServe()).toList();
        boolean protecting = protects(
                query.find(snapshot).map(service -> service.definition().protectionThreshold()).orElse(0.0), enabled);
        List<Object> hosts = new ArrayList<>();
        for (RegisteredInstance instance : enabled) {
            boolean healthy = instance.status().isHealthy();
            if (protecting && !healthy) {
                hosts.add(json(instance).put("healthy", true));
            } else if (healthy || !query.healthyOnly()) {
                hosts.add(new RawValue(written.get(instance, Lookups::write)));
            }
        }
        return new Hosts(new SerializedString(new String(Json.bytes(hosts), StandardCharsets.UTF_8)), protecting);
    }

    /** Returns Nacos' {@code ServiceInfo} as gRPC carries it. */
    ObjectNode info(Query query, RegistrySnapshot snapshot) {
        Hosts hosts = query.find(snapshot)
                .map(service -> lists.get(new Version(query, service.changedAt()), _ -> hosts(query, snapshot)))
                .orElseGet(() -> hosts(query, snapshot));
        return Json.object().put("name", query.service().name()).put("groupName", query.service().group())
                .put("clusters", query.clusters())
                .put("cacheMillis", POLL_MILLIS).putRawValue("hosts", new RawValue(hosts.json))
                .put("lastRefTime", REF_TIME_BASE + snapshot.revision())
                .put("checksum", "").put("allIPs", false).put("reachProtectionThreshold", hosts.protecting)
                .put("valid", true);
    }

    /** Returns it as HTTP and UDP carry it: with the group in the name. */
    ObjectNode groupedInfo(Query query, RegistrySnapshot snapshot) {
        return info(query, snapshot).put("name", query.service().toString());
    }

    /** Looks at every service of the tenant, so it is not for the thread of a connection. */
    CompletableFuture<Page> page(Caller caller, Request request) {
        String group = request.fields().text("groupName", GroupedName.DEFAULT_GROUP);
        long number = Math.max(1, request.fields().number("pageNo", 0, Integer.MAX_VALUE, 1));
        int size = request.fields().number("pageSize", 0, Integer.MAX_VALUE, 20);
        return current(caller, request).thenApply(snapshot -> {
            List<String> names = snapshot.services().stream().map(GroupedName::of)
                    .filter(name -> name.group().equals(group))
                    .map(GroupedName::name).sorted().toList();
            return new Page(names.size(), names.stream().skip((number - 1) * size).limit(size).toList());
        });
    }

    static ObjectNode json(RegisteredInstance instance) {
        return NacosInstance.shown(instance).json(!instance.registration().isPersistent());
    }

    /** Nacos counts only the requested clusters, and its threshold is inclusive. */
    static boolean protects(double threshold, List<RegisteredInstance> enabled) {
        return threshold > 0 && !enabled.isEmpty()
                && enabled.stream().filter(instance -> instance.status().isHealthy()).count() <= threshold
                        * enabled.size();
    }

    private static SerializedString write(RegisteredInstance instance) {
        return new SerializedString(new String(Json.bytes(json(instance)), StandardCharsets.UTF_8));
    }
}
