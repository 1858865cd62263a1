package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.kv.consul.StoredQueries;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.GoDuration;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.plugin.NamedQueries;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Serves prepared queries: the calls below {@code /v1/query}, and lookups by DNS. */
final class PreparedQueries implements NamedQueries {
    private static final String PATH = "/v1/query/";

    /** As in DNS. It bounds the work of a template. */
    private static final int MAX_NAME_CHARACTERS = 255;

    private final NamespaceName namespace;
    private final StoredQueries stored;
    private final QueryRunner runner;
    private final RegistryIndex index;
    private final OperatorWarnings troubles;
    private final RandomGenerator random;
    private final Function<Caller, ProtocolReads.Recorder> readers;

    private record Executed(String service, List<Wire.HealthEntry> nodes, PreparedQuery.Dns dns, String datacenter,
            int failovers) {}

    PreparedQueries(NamespaceName namespace, StoredQueries stored, QueryRunner runner, RegistryIndex index,
            OperatorWarnings troubles, RandomGenerator random, Function<Caller, ProtocolReads.Recorder> readers) {
        this.namespace = namespace;
        this.stored = stored;
        this.runner = runner;
        this.index = index;
        this.troubles = troubles;
        this.random = random;
        this.readers = readers;
    }

    List<Endpoint> endpoints(Queries queries, BlockingReads reads) {
        return List.of(
                change("POST", "query.create", this::create)
                        .about(request -> AuditTarget.of(request, Map.of("name", "Name"))),
                change("PUT", "query.update", (caller, request) -> replace(caller, request, read(caller, request))),
                change("DELETE", "query.delete", (caller, request) -> replace(caller, request, null)),
                Endpoint.async("GET", PATH, Operation.read("query.read"),
                        (caller, request) -> request.rest().contains("/")
                                ? queries.answerAtOnce(request, () -> executeOrExplain(caller, request))
                                : reads.answer(request, () -> stored.list(caller), all -> list(all, request.rest()))));
    }

    private static Endpoint change(String method, String action, BiFunction<Caller, Request, Response> work) {
        return Endpoint.of(method, PATH, Operation.audited(action, action).needs(Role.APPLICATION), work)
                .about(AuditTarget::ofPath);
    }

    private Response create(Caller caller, Request request) {
        if (!request.rest().isEmpty()) {
            throw new ConsulError(405, "Use PUT to change a query");
        }
        return Wire.reply(Map.of("ID", stored.create(caller, read(caller, request))));
    }

    private StoredQueries.Definition read(Caller caller, Request request) {
        Fields fields = troubles.checked(caller, request, KnownKeys.QUERY);
        requireShort(fields.text("Name"));
        if (!fields.text("Token").isEmpty()) {
            troubles.note(OperatorWarnings.Kind.UNKNOWN_KEY, caller,
                    "the Token of a prepared query is ignored: it runs with the rights of its caller");
        }
        return PreparedQuery.read(fields).toStored();
    }

    private Response replace(Caller caller, Request request, StoredQueries.@Nullable Definition definition) {
        if (!stored.replace(caller, request.requireRest("Missing query ID"), definition)) {
            throw notFound();
        }
        return Responses.EMPTY;
    }

    private static Response list(List<StoredQueries.Query> all, String id) {
        List<ObjectNode> found = all.stream().filter(query -> id.isEmpty() || query.id().equals(id))
                .map(query -> show(query, PreparedQuery.of(query))).toList();
        if (found.isEmpty() && !id.isEmpty()) {
            throw notFound();
        }
        return Wire.reply(found);
    }

    private static ObjectNode show(StoredQueries.Query query, PreparedQuery definition) {
        return Wire.tree(definition).put("ID", query.id()).put("Token", "").put("CreateIndex", query.created())
                .put("ModifyIndex", query.modified());
    }

    private Queries.Reading executeOrExplain(Caller caller, Request request) {
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        int slash = request.rest().lastIndexOf('/');
        String name = request.rest().substring(0, slash);
        requireShort(name);
        RegistrySnapshot seen = RegistryIndex.await(index.current(caller));
        StoredQueries.Query found = stored.resolve(name).orElseThrow(PreparedQueries::notFound);
        PreparedQuery query = PreparedQuery.of(found).forName(name);
        return new Queries.Reading(seen.revision(), () -> switch (request.rest().substring(slash)) {
            case "/execute" -> execute(caller, request, seen, query);
            case "/explain" -> {
                caller.require(Role.READER, stored.scope(found.definition()));
                yield Wire.reply(Map.of("Query", show(found, query)));
            }
            default -> throw notFound();
        });
    }

    private Response execute(Caller caller, Request request, RegistrySnapshot seen, PreparedQuery query) {
        if (request.flag("connect")) {
            throw new ConsulError(400, "Roster has no service mesh: leave out connect");
        }
        QueryRunner.Result result = runner.run(caller, seen, query.service());
        List<RegisteredInstance> instances = new ArrayList<>(result.instances());
        instances.stream().findFirst().ifPresent(one -> readers.apply(caller).read(one.key().service().place()));
        Collections.shuffle(instances, random);
        String near = request.text("near").isEmpty() ? query.service().near() : request.text("near");
        String node = near.equals("_agent") || near.equals("_ip") ? request.node() : near;
        instances.sort(Comparator.comparing(instance -> !ConsulTraits.node(instance).equalsIgnoreCase(node)));
        long limit = request.unsigned("limit");
        String datacenter = result.datacenter();
        List<Wire.HealthEntry> nodes = instances.stream().limit(limit > 0 ? limit : Long.MAX_VALUE)
                .map(ShownInstance::new)
                .map(one -> new Wire.HealthEntry(one.node(datacenter), one.service(datacenter), one.checks())).toList();
        return Wire.reply(new Executed(query.service().service(), nodes, query.dns(), datacenter, result.failovers()));
    }

    @Override
    public Optional<Found> run(Caller caller, NamespaceName asked, String name) {
        return stored.resolve(name).filter(_ -> asked.equals(namespace))
                .map(found -> PreparedQuery.of(found).forName(name))
                .map(query -> new Found(query.service().service(),
                        runner.run(caller, index.recent(caller), query.service()).instances(),
                        GoDuration.parse(query.dns().ttl()).orElse(null)));
    }

    private static void requireShort(String name) {
        if (name.length() > MAX_NAME_CHARACTERS) {
            throw ConsulError.invalid("Name", name, "at most " + MAX_NAME_CHARACTERS + " characters");
        }
    }

    private static ConsulError notFound() {
        return new ConsulError(404, "Query not found");
    }
}
