package dev.roster.server.protocol.consul.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.kv.consul.UserEvents;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.filter.BoundedRegex;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.security.Caller;
import dev.roster.server.security.TokenId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls below {@code /v1/event}. A client gets the events whose filters match its {@linkplain Agents agent}. */
final class EventEndpoints {
    private static final int MAX_DECISIONS = 50_000;

    private final UserEvents events;
    private final BlockingReads reads;
    private final Registrar registrar;
    private final Agents agents;

    /** Every event wakes all waiting clients, which would each run the filters of all earlier events again. */
    private final Cache<Delivery, Boolean> decisions = Caffeine.newBuilder().executor(Runnable::run)
            .maximumSize(MAX_DECISIONS).build();

    private record Delivery(String event, String address, String node, String user, @Nullable TokenId token) {}

    private record Shown(String id, String name, @Nullable String payload, String nodeFilter, String serviceFilter,
            String tagFilter, int version, long lTime) {
        static Shown of(UserEvents.Event event) {
            UserEvents.Filters filters = event.filters();
            return new Shown(event.id(), event.name(), event.payload().isEmpty() ? null : event.payload(),
                    filters.node(), filters.service(), filters.tag(), 1, event.index());
        }
    }

    EventEndpoints(UserEvents events, BlockingReads reads, Registrar registrar, Agents agents) {
        this.events = events;
        this.reads = reads;
        this.registrar = registrar;
        this.agents = agents;
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of("PUT", "/v1/event/fire/", Operation.write("event.fire", "event.fire"), this::fire)
                        .about(AuditTarget::ofPath),
                Endpoint.async("GET", "/v1/event/list", Operation.read("event.list"), this::list));
    }

    private Response fire(Caller caller, Request request) {
        String name = request.requireRest("Missing name");
        var filters = new UserEvents.Filters(expression(request, "node"), expression(request, "service"),
                expression(request, "tag"));
        if (filters.service().isEmpty() && !filters.tag().isEmpty()) {
            throw ConsulError.invalid("tag", filters.tag(), "it together with service");
        }
        return Wire.reply(Shown.of(events.fire(caller, name, request.body(), filters)));
    }

    private static String expression(Request request, String name) {
        return BoundedRegex.compile(name, request.text(name)).pattern();
    }

    private CompletableFuture<Response> list(Caller caller, Request request) {
        String name = request.text("name");
        return reads.answer(request,
                () -> events.list(caller,
                        event -> (name.isEmpty() || name.equals(event.name())) && isFor(caller, request, event)),
                found -> Wire.reply(found.stream().map(Shown::of).toList()));
    }

    private boolean isFor(Caller caller, Request request, UserEvents.Event event) {
        UserEvents.Filters filters = event.filters();
        return (filters.node().isEmpty() && filters.service().isEmpty()) || decisions.get(
                new Delivery(event.id(), caller.address(), request.node(), caller.name(), caller.token()),
                _ -> matches(filters, request.node(), agents.of(request).services(registrar.current(caller), caller)));
    }

    /** Synchronized, so that costly expressions take one core at most. */
    private synchronized boolean matches(UserEvents.Filters filters, String node, List<RegisteredInstance> services) {
        Predicate<String> service = finder(filters.service());
        Predicate<String> tag = finder(filters.tag());
        boolean onNode = Stream
                .concat(Stream.of(node), services.stream().map(ConsulTraits::node))
                .anyMatch(finder(filters.node()));
        return onNode && (filters.service().isEmpty() || services.stream().map(ForeignRegistration::of)
                .filter(one -> service.test(one.service()) || service.test(one.id()))
                .anyMatch(one -> filters.tag().isEmpty() || one.tags().stream().anyMatch(tag)));
    }

    private static Predicate<String> finder(String expression) {
        var pattern = BoundedRegex.compile("filter", expression);
        return text -> pattern.matcher(text).find();
    }
}
