package dev.roster.server.protocol.eureka;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Eureka's REST API: routes requests through the call pipeline. */
public final class Eureka implements HttpHandler {

    private final CallPipeline gate;
    private final InstantSource clock;
    private final Registrar registrar;
    private final Reads reads;
    private final RegistryIndex index;

    /** By the shape of the path, then by method. */
    private final Map<String, Map<String, Call>> calls = new HashMap<>();

    private record Call(Operation operation, BiFunction<Caller, Request, CompletableFuture<Reply>> work) {}

    /** The executors that build responses. Each runs one task at a time. */
    public record Lanes(Executor fullFetches, Executor others) {}

    /** Creates the API for the pipeline's namespace, which must be that of the index. */
    public Eureka(CallPipeline gate, ServiceCatalog catalog, RegistryIndex index, ClusterView cluster, Lanes lanes,
            InstantSource clock,
            MeterRegistry meters) {
        LongSupplier nanos = meters.config().clock()::monotonicTime;
        this.gate = gate;
        this.clock = clock;
        this.index = index;
        this.registrar = new Registrar(gate.namespace(), catalog, index);
        this.reads = new Reads(gate.namespace(), new ResponseCache(index, lanes, nanos), new Pollers(nanos),
                () -> cluster.state().isReady(), meters);
        addReads();
        addWrites();
    }

    private void addReads() {
        read("apps", "apps.list", _ -> new RegistryQuery.Everything());
        read("apps/delta", "apps.delta",
                request -> new RegistryQuery.Delta(AddressDelta.isNeededBy(request.exchange())));
        read("apps/*", "apps.get", request -> new RegistryQuery.App(request.name()));
        read("apps/*/*", "instance.get",
                request -> new RegistryQuery.Instance(request.name(), request.instance().id()));
        read("instances/*", "instance.get", request -> new RegistryQuery.Instance(null, request.name()));
        read("vips/*", "vips.get", request -> new RegistryQuery.Vip(Detail.VIP, request.name()));
        read("svips/*", "vips.get", request -> new RegistryQuery.Vip(Detail.SECURE_VIP, request.name()));
    }

    private void addWrites() {
        write("POST", "apps/*", Operation.write("instance.register", "instance.register"), this::register);
        write("PUT", "apps/*/*", Operation.unaudited("instance.renew"), this::renew);
        write("DELETE", "apps/*/*",
                Operation.write("instance.cancel", "instance.deregister").prioritized(WritePriority.INCIDENT),
                (caller, request) -> found(registrar.cancel(caller, request.instance())));
        write("PUT", "apps/*/*/status",
                Operation.audited("status.put", "instance.override").prioritized(WritePriority.INCIDENT)
                        .needs(Role.APPLICATION),
                this::override);
        write("DELETE", "apps/*/*/status",
                Operation.audited("status.delete", "instance.release").prioritized(WritePriority.INCIDENT)
                        .needs(Role.APPLICATION),
                this::removeOverride);
        write("PUT", "apps/*/*/metadata", Operation.write("metadata.put", "instance.change"), this::putMetadata);
    }

    private void read(String shape, String name, Function<Request, RegistryQuery> question) {
        add("GET", shape,
                new Call(Operation.read(name),
                        (caller, request) -> reads.answer(caller, noted(caller, question.apply(request)),
                                Document.Format.accepted(request.exchange().header("Accept")))));
    }

    private RegistryQuery noted(Caller caller, RegistryQuery query) {
        if (query instanceof RegistryQuery.App || query instanceof RegistryQuery.Vip) {
            var _ = index.current(caller).thenAccept(
                    seen -> query.dependencies(seen).forEach(service -> gate.reads(caller).read(service.place())));
        }
        return query;
    }

    private void write(String method, String shape, Operation operation, BiFunction<Caller, Request, Reply> work) {
        add(method, shape, new Call(operation.blocking(), work.andThen(CompletableFuture::completedFuture)));
    }

    private void add(String method, String shape, Call call) {
        calls.computeIfAbsent(shape, _ -> new TreeMap<>()).put(method, call);
    }

    @Override
    public void handle(HttpExchange exchange) {
        Request request = Request.of(exchange);
        Map<String, Call> byMethod = calls.getOrDefault(request.shape(), Map.of());
        Call call = byMethod.get(request.method());
        if (call == null) {
            Reply.of(notServed(byMethod.keySet())).send(exchange);
            return;
        }
        var _ = gate
                .call(call.operation, exchange, exchange.credentials(), request::target,
                        caller -> call.work.apply(caller, request))
                .exceptionally(failure -> Reply.of(gate.problem(failure))).thenAccept(reply -> reply.send(exchange));
    }

    private static ProblemReport notServed(Set<String> methods) {
        String allowed = String.join(", ", methods);
        return methods.isEmpty()
                ? ProblemReport.of(ProblemKind.NOT_FOUND,
                        "Below /eureka, Roster serves apps, instances, vips and svips")
                : ProblemReport.of(ProblemKind.METHOD_NOT_ALLOWED, "This path takes " + allowed).withHeader("Allow",
                        allowed);
    }

    private Reply register(Caller caller, Request request) {
        registrar.register(caller,
                InstanceReader.read(request.name(), request.body().path("instance"), clock.instant()));
        return Reply.REGISTERED;
    }

    private Reply renew(Caller caller, Request request) {
        long dirtyAt = InstanceReader.dirtyAt(request.parameters().getOrDefault(Detail.DIRTY_AT.label(), ""));
        return found(registrar.renew(caller, request.instance(), dirtyAt));
    }

    private Reply override(Caller caller, Request request) {
        Status value = Status.parse("value", request.parameters().get("value"));
        return found(registrar.amend(caller, request.instance(), instance -> instance.overridden(value)));
    }

    private Reply removeOverride(Caller caller, Request request) {
        Status value = Status.parse("value", request.parameters().getOrDefault("value", Status.UNKNOWN.name()));
        return found(registrar.amend(caller, request.instance(), instance -> instance.withoutOverride(value)));
    }

    private Reply putMetadata(Caller caller, Request request) {
        Map<String, String> entries = request.parameters();
        return found(registrar.amend(caller, request.instance(), instance -> instance.withEntries(entries)));
    }

    private static Reply found(boolean found) {
        return found ? Reply.OK : Reply.NOT_FOUND;
    }
}
