package dev.roster.server.notification;

import dev.roster.server.cluster.Peers;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Requests from followers to the leader: the delivery status of events, and the state of receivers. */
final class LeaderRpc {
    private static final String FATES = "notification-fates";
    private static final String STATES = "notification-states";
    private static final int VERSION = 1;
    /** Maximum number of events per request: about 7 KB. */
    private static final int MAX_OF_A_QUESTION = 200;

    private final Peers peers;
    private final List<Outbox> outboxes;
    private final Set<Outbox> asking = ConcurrentHashMap.newKeySet();

    /** Registers the handlers for requests from other members. */
    LeaderRpc(Peers peers, List<Outbox> outboxes) {
        this.peers = peers;
        this.outboxes = outboxes;
        peers.answer(FATES, this::fates);
        peers.answer(STATES, _ -> states());
    }

    /** Drops events that the leader has settled from the outboxes. Asynchronous; without a response all are kept. */
    void compare(String leader) {
        for (Outbox outbox : outboxes) {
            List<String> ids = outbox.waiting().stream().limit(MAX_OF_A_QUESTION).map(Outbox.Waiting::id).toList();
            if (!ids.isEmpty() && asking.add(outbox)) {
                byte[] question = new ValueWriter(VERSION).text(outbox.receiver().name()).texts(ids).toBytes();
                var _ = peers.ask(leader, FATES, question).thenAccept(answer -> {
                    ValueReader reader = new ValueReader(answer, VERSION);
                    ids.forEach(id -> outbox.learn(id, reader.choice("fate", Outbox.Fate.class)));
                }).whenComplete((_, _) -> asking.remove(outbox));
            }
        }
    }

    private byte[] fates(byte[] question) {
        ValueReader reader = new ValueReader(question, VERSION);
        String name = reader.text("receiver");
        // A leader that lacks this receiver will never send them, so they wait for one that has it.
        Optional<Outbox> outbox = outboxes.stream().filter(one -> one.receiver().name().equals(name)).findFirst();
        ValueWriter writer = new ValueWriter(VERSION);
        reader.texts("ids").forEach(id -> writer.choice(outbox.map(one -> one.fate(id)).orElse(Outbox.Fate.WAITING)));
        return writer.toBytes();
    }

    /** Fetches the receiver states from the leader, blocking; empty on failure. */
    Optional<List<ReceiverState>> askStates(String leader) {
        return peers.ask(leader, STATES, new ValueWriter(VERSION).toBytes())
                .thenApply(answer -> Optional.of(readStates(answer))).exceptionally(_ -> Optional.empty()).join();
    }

    private byte[] states() {
        ValueWriter writer = new ValueWriter(VERSION).count(outboxes.size());
        outboxes.stream().map(Outbox::state)
                .forEach(state -> writer.text(state.name()).number(state.waiting()).number(state.sent())
                        .number(state.dropped()).optionalInstant(state.lastSentAt()).optionalText(state.failure())
                        .optionalInstant(state.failingSince()));
        return writer.toBytes();
    }

    private static List<ReceiverState> readStates(byte[] answer) {
        ValueReader reader = new ValueReader(answer, VERSION);
        List<ReceiverState> states = new ArrayList<>();
        for (int left = reader.count("receivers"); left > 0; left--) {
            states.add(new ReceiverState(reader.text("name"), (int) reader.number("waiting"), reader.number("sent"),
                    reader.number("dropped"), reader.optionalInstant("lastSentAt"), reader.optionalText("failure"),
                    reader.optionalInstant("failingSince")));
        }
        return states;
    }
}
