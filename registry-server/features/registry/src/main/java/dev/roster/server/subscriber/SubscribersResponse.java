package dev.roster.server.subscriber;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import dev.roster.server.subscriber.ClusterSubscribers.Subscriber;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One member's subscribers of a service.
 *
 * @param acknowledging how many acknowledge, including recently disconnected ones
 * @param silent how many do not
 * @param found how many match the request
 * @param subscribers the matches, furthest behind first, up to the request's limit
 * @param present those of the names asked for that are connected
 */
record SubscribersResponse(int acknowledging, int silent, int found, List<Subscriber> subscribers,
        Set<SubscriberName> present) {
    private static final int VERSION = 1;

    SubscribersResponse {
        subscribers = List.copyOf(subscribers);
        present = Set.copyOf(present);
    }

    static SubscribersResponse of(SubscribersRequest question, List<Subscriber> all) {
        int acknowledging = (int) all.stream().filter(one -> one.name() != null).count();
        List<Subscriber> wanted = all.stream()
                .filter(one -> !question.lagging() || isBehind(one, question.revision()))
                .sorted(Subscriber.BY_LAG).toList();
        Set<SubscriberName> present = new HashSet<>();
        for (Subscriber one : all) {
            SubscriberName name = one.name();
            if (name != null && one.connected() && question.names().contains(name)) {
                present.add(name);
            }
        }
        return new SubscribersResponse(acknowledging, all.size() - acknowledging, wanted.size(),
                wanted.subList(0, Math.min(question.limit(), wanted.size())), present);
    }

    private static boolean isBehind(Subscriber one, long revision) {
        return one.name() != null && one.acknowledged() < revision;
    }

    byte[] encode() {
        ValueWriter writer = new ValueWriter(VERSION).number(acknowledging).number(silent).number(found)
                .count(subscribers.size());
        subscribers.forEach(one -> write(writer, one));
        return writer
                .texts(present.stream().map(SubscriberName::value).collect(Collectors.toCollection(TreeSet::new)))
                .toBytes();
    }

    static SubscribersResponse decode(byte[] bytes) {
        ValueReader reader = new ValueReader(bytes, VERSION);
        int acknowledging = Math.toIntExact(reader.number("acknowledging"));
        int silent = Math.toIntExact(reader.number("silent"));
        int found = Math.toIntExact(reader.number("found"));
        List<Subscriber> subscribers = new ArrayList<>();
        for (int left = reader.count("subscribers"); left > 0; left--) {
            subscribers.add(read(reader));
        }
        SubscribersResponse answer = new SubscribersResponse(acknowledging, silent, found, subscribers,
                reader.texts("present").stream().map(SubscriberName::new).collect(Collectors.toSet()));
        reader.end();
        return answer;
    }

    private static void write(ValueWriter writer, Subscriber one) {
        SubscriberName name = one.name();
        writer.text(one.watch().toString()).optionalText(name == null ? null : name.value()).text(one.caller())
                .text(one.address()).instant(one.since()).flag(one.connected()).number(one.acknowledged());
    }

    private static Subscriber read(ValueReader reader) {
        WatchId watch = WatchId.parse(reader.text("watch"));
        @Nullable
        String name = reader.optionalText("name");
        return new Subscriber(watch, name == null ? null : new SubscriberName(name), reader.text("caller"),
                reader.text("address"), reader.instant("since"), reader.flag("connected"),
                reader.number("acknowledged"));
    }
}
