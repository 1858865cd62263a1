package dev.roster.server.federation;

import dev.roster.server.cluster.Peers;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * When any member last heard from other data centers. Kept in memory and exchanged as durations, so clocks are never
 * compared. Members share it, since any of them may be polled. Thread-safe.
 */
public final class LastContacts {
    private static final String SUBJECT = "federation-contacts";
    private static final int VERSION = 1;

    /** Maximum number of denied namespaces listed, to keep messages between members small. */
    private static final int MAX_REFUSED = 5;

    private final Peers peers;
    private final LongSupplier nanoTime;
    private final Map<Partner, Contact> contacts = new ConcurrentHashMap<>();
    private final Map<Partner, String> problems = new ConcurrentHashMap<>();

    /**
     * The last contact with a data center.
     *
     * @param at by this member's monotonic clock, in nanoseconds
     * @param lag how far behind the follower was then, null if it did not know
     * @param refused what the follower has asked for and may not read
     */
    record Contact(long at, @Nullable Duration lag, List<String> refused) {}

    /** Registers the handler for requests from other members. */
    public LastContacts(Peers peers, LongSupplier nanoTime) {
        this.peers = peers;
        this.nanoTime = nanoTime;
        peers.answer(SUBJECT, _ -> tell());
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    void heard(Partner partner, @Nullable Duration lag, List<String> refused) {
        contacts.put(partner, new Contact(nanoTime(), lag, refused.stream().limit(MAX_REFUSED).toList()));
        problems.remove(partner);
    }

    void failed(Partner partner, String problem) {
        problems.put(partner, problem);
    }

    Optional<Contact> last(Partner partner) {
        return Optional.ofNullable(contacts.get(partner));
    }

    /** Returns why this member's last attempt has failed, null if it has not. */
    @Nullable
    String problem(Partner partner) {
        return problems.get(partner);
    }

    /** Polls the other members asynchronously, ignoring those that do not respond. */
    void askMembers() {
        long asked = nanoTime();
        for (String member : peers.others()) {
            var _ = peers.ask(member, SUBJECT, new byte[0]).thenAccept(answer -> learn(answer, asked));
        }
    }

    private byte[] tell() {
        Map<Partner, Contact> known = Map.copyOf(contacts);
        long now = nanoTime();
        ValueWriter writer = new ValueWriter(VERSION).count(known.size());
        known.forEach((partner, contact) -> writer.text(partner.name()).flag(partner.isFollower())
                .number(now - contact.at()).optionalDuration(contact.lag()).texts(contact.refused()));
        return writer.toBytes();
    }

    /** Counts back from the request, not the response, so that a contact never gets younger by being passed around. */
    private void learn(byte[] answer, long asked) {
        ValueReader reader = new ValueReader(answer, VERSION);
        for (int left = reader.count("contacts"); left > 0; left--) {
            contacts.merge(new Partner(reader.text("name"), reader.flag("follower")),
                    new Contact(asked - reader.number("age"), reader.optionalDuration("lag"), reader.texts("refused")),
                    (own, told) -> told.at() - own.at() > 0 ? told : own);
        }
    }
}
