package dev.roster.server.api.registry;

import dev.roster.api.registry.DrainResult;
import dev.roster.api.registry.ServiceSubscribers;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.subscriber.ClusterSubscribers.AckStatus;
import dev.roster.server.subscriber.ClusterSubscribers.Subscriber;
import dev.roster.server.subscriber.SubscriberName;
import java.util.stream.Stream;

/** Maps the subscribers of a service to API records. */
final class SubscriberRecords {
    private SubscriberRecords() {}

    static ServiceSubscribers of(ServiceKey service, long revision, AckStatus all, ProtocolReaders.Listing clients,
            int limit) {
        return new ServiceSubscribers(service.namespace().value(), service.name().value(), revision,
                all.acknowledging(), all.silent() + clients.readers().size(),
                Stream.concat(all.subscribers().stream().map(SubscriberRecords::subscriber),
                        clients.readers().stream().map(SubscriberRecords::protocolClient)).limit(limit).toList(),
                Stream.concat(all.unheard().stream(), clients.unheard().stream()).distinct().sorted().toList(),
                clients.complete() ? null : Boolean.TRUE);
    }

    static DrainResult drained(RegisteredInstance instance, AckStatus late) {
        return new DrainResult(instance.revision(),
                late.isNobody() ? DrainResult.Outcome.ACKNOWLEDGED : DrainResult.Outcome.DEADLINE,
                RegistryRecords.instance(instance), late.acknowledging(), late.silent(), late.found(),
                late.subscribers().stream().map(SubscriberRecords::subscriber).toList(),
                late.unheard().stream().sorted().toList());
    }

    /** Omits the stream id, which only its reader may know. */
    private static dev.roster.api.registry.Subscriber subscriber(Subscriber one) {
        SubscriberName name = one.name();
        return new dev.roster.api.registry.Subscriber(name == null ? null : name.value(), one.watch().member(),
                one.caller(), one.address(), one.since(), one.connected(), one.acknowledged());
    }

    private static dev.roster.api.registry.Subscriber protocolClient(ProtocolReads.Reader one) {
        ProtocolReads.Client client = one.client();
        return new dev.roster.api.registry.Subscriber(null, one.member(), client.user(), client.address(), one.since(),
                one.watching(), 0, client.protocol(), client.application().isEmpty() ? null : client.application(),
                one.lastSeen());
    }
}
