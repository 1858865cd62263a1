package dev.roster.console.services;

import dev.roster.api.registry.ServiceSubscribers;
import dev.roster.api.registry.Subscriber;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.List;

/**
 * Who has to learn of a change.
 *
 * @param all how many follow the service and say what they have taken in
 * @param silent how many follow it and do not say so
 * @param named who they are, first those that are furthest behind; 1,000 at most
 * @param late those of the named that have not taken the change in
 * @param unheard members that did not answer, so that nobody knows who follows the service by them
 * @param incomplete whether a member may have left protocol clients out
 */
public record Followers(int all, int silent, List<Subscriber> named, List<Subscriber> late, List<String> unheard,
        boolean incomplete) {

    /** Asks for those of a service, and which of them have not taken in a revision. */
    public static Followers of(String ns, String service, long revision, Api api) {
        ServiceSubscribers answer = api.ask(
                ApiCall.get("/namespaces/{namespace}/services/{service}/subscribers", ns, service).query("limit", 1000),
                ServiceSubscribers.class);
        return new Followers(answer.acknowledging(), answer.silent(), answer.subscribers(),
                answer.subscribers().stream()
                        .filter(reader -> reader.name() != null && reader.acknowledged() < revision).toList(),
                answer.unheardMembers(), Boolean.TRUE.equals(answer.incomplete()));
    }

    /** How many are sent a change at once. ZooKeeper's clients never see what operators do to a mirrored instance. */
    public long notified() {
        return total() - named.stream()
                .filter(one -> one.protocol() != null && (!one.connected() || "zookeeper".equals(one.protocol())))
                .count();
    }

    /** How many follow the service. */
    public int total() {
        return all + silent;
    }
}
