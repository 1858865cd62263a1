package dev.roster.server.protocol;

import dev.roster.server.cluster.Peers;
import dev.roster.server.security.Tickets;
import dev.roster.server.security.Tickets.SigningKey;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys of {@link Tickets}, kept only in the memory of members. Each member creates a key every day and sends it to
 * the others, so that its tickets outlive it; a member that missed a key asks for it. After all members were down at
 * once, clients log in again. Thread-safe.
 *
 * <p>An expired ticket of a Roster user can still renew that user's leases while its key is kept, because Patroni does
 * not log in again for that call. Open watches also outlive the ticket.
 */
public final class TicketKeys implements Tickets.Keyring {

    /** Each member adds at most a key a day, and one for each start. Beyond this limit the oldest are dropped. */
    private static final int MAX_KEYS = 256;

    private static final String TELL = "ticket-key/tell";
    private static final String ASK = "ticket-key/ask";
    private static final int SECRET_BYTES = 32;
    private static final byte[] NOTHING = {};

    private final Peers peers;
    private final SecureRandom random;
    private final InstantSource clock;
    private final Map<Long, SigningKey> keys = new ConcurrentHashMap<>();
    private long ownId;

    public TicketKeys(Peers peers, SecureRandom random, InstantSource clock) {
        this.peers = peers;
        this.random = random;
        this.clock = clock;
    }

    /** Starts responding to the other members. */
    public void open() {
        peers.answer(ASK, id -> known(ByteBuffer.wrap(id).getLong()).map(TicketKeys::encode).orElse(NOTHING));
        peers.answer(TELL, key -> {
            keep(decode(key));
            return NOTHING;
        });
    }

    @Override
    public synchronized SigningKey own() {
        Instant needed = clock.instant().plus(Tickets.LIFETIME);
        return known(ownId).filter(key -> key.end().isAfter(needed))
                .orElseGet(() -> make(needed.plus(Tickets.LIFETIME)));
    }

    @Override
    public Optional<SigningKey> known(long id) {
        return Optional.ofNullable(keys.get(id));
    }

    @Override
    public Optional<SigningKey> fetch(long id) {
        if (!keys.containsKey(id)) {
            askOthers(id);
        }
        return known(id);
    }

    /** Waits until a member returns the key, or all have responded or failed. */
    private void askOthers(long id) {
        byte[] question = ByteBuffer.allocate(Long.BYTES).putLong(id).array();
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        CompletableFuture<?>[] answers = peers.others().stream()
                .map(member -> peers.ask(member, ASK, question).thenAccept(key -> {
                    if (key.length > 0) {
                        keep(decode(key));
                        found.complete(true);
                    }
                })).toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(answers).whenComplete((_, _) -> found.complete(false));
        found.join();
    }

    private SigningKey make(Instant end) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        ownId = random.nextLong();
        SigningKey key = new SigningKey(ownId, secret, end);
        keep(key);
        for (String member : peers.others()) {
            var _ = peers.ask(member, TELL, encode(key));
        }
        return key;
    }

    private synchronized void keep(SigningKey key) {
        if (keys.size() >= MAX_KEYS) {
            keys.remove(Collections.min(keys.values(), Comparator.comparing(SigningKey::end)).id());
        }
        keys.put(key.id(), key);
    }

    private static byte[] encode(SigningKey key) {
        return ByteBuffer.allocate(SECRET_BYTES + 2 * Long.BYTES).put(key.secret().getEncoded()).putLong(key.id())
                .putLong(key.end().toEpochMilli()).array();
    }

    private static SigningKey decode(byte[] encoded) {
        byte[] secret = new byte[SECRET_BYTES];
        ByteBuffer rest = ByteBuffer.wrap(encoded).get(secret);
        return new SigningKey(rest.getLong(), secret, Instant.ofEpochMilli(rest.getLong()));
    }
}
