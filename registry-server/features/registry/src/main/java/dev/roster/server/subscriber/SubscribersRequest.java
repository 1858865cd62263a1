package dev.roster.server.subscriber;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A request to a member for the subscribers of a service.
 *
 * @param service the service
 * @param lagging selects only acknowledging subscribers that have not acknowledged {@code revision}
 * @param revision the revision that the member must have applied before it responds
 * @param limit most subscribers wanted
 * @param names subscribers whose connection state is requested
 */
record SubscribersRequest(ServiceKey service, boolean lagging, long revision, int limit, Set<SubscriberName> names) {
    private static final int VERSION = 1;

    SubscribersRequest {
        names = Set.copyOf(names);
    }

    /** Requests all subscribers. */
    static SubscribersRequest everybody(ServiceKey service, int limit) {
        return new SubscribersRequest(service, false, 0, limit, Set.of());
    }

    byte[] encode() {
        return new ValueWriter(VERSION).text(service.namespace().value()).text(service.name().value()).flag(lagging)
                .number(revision).number(limit)
                .texts(names.stream().map(SubscriberName::value).collect(Collectors.toCollection(TreeSet::new)))
                .toBytes();
    }

    static SubscribersRequest decode(byte[] bytes) {
        ValueReader reader = new ValueReader(bytes, VERSION);
        SubscribersRequest question = new SubscribersRequest(
                new ServiceKey(new NamespaceName(reader.text("namespace")), new ServiceName(reader.text("service"))),
                reader.flag("lagging"), reader.number("revision"), Math.toIntExact(reader.number("limit")),
                reader.texts("names").stream().map(SubscriberName::new).collect(Collectors.toSet()));
        reader.end();
        return question;
    }
}
