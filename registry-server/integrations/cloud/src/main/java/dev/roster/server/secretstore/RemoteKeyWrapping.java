package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreReadException;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Master keys in a key management service. Once a call finds the service down, all calls fail at once, and only
 * {@link #maintain} waits for it. So an outage holds a few request threads, for one timeout. Thread-safe.
 */
public final class RemoteKeyWrapping implements KeyWrapping, AutoCloseable {
    /** Limit (Configuration): Concurrent calls of a member to the service that has its master key. */
    static final int MAX_CALLS = 32;

    private static final int VERSION = 1;
    private static final int KEY_BYTES = 32;
    private static final Set<Cause> OUTAGES = Set.of(Cause.UNREACHABLE, Cause.SEALED, Cause.TIMEOUT,
            Cause.UNAUTHENTICATED);

    private final KeyService service;
    private final InstantSource clock;
    private final Semaphore calls = new Semaphore(MAX_CALLS);
    /** When each master key last unwrapped a data key. Any failure clears it. */
    private final Map<String, Instant> confirmed = new ConcurrentHashMap<>();
    /** By request, since the last maintenance: clients that retry must not cause a billed call each. */
    private final Map<Object, StoreReadException> rejected = new ConcurrentHashMap<>();
    private volatile @Nullable Outage outage;

    private record Outage(StoreReadException failure, Supplier<?> call) {}

    RemoteKeyWrapping(KeyService service, InstantSource clock) {
        this.service = service;
        this.clock = clock;
    }

    /** Returns whether a master key is in this kind of service. */
    public boolean owns(String masterKey) {
        return service.owns(masterKey);
    }

    /** Returns whether a master key has worked that recently, and no call has failed since. */
    public boolean workedWithin(String masterKey, Duration time) {
        Instant at = confirmed.get(masterKey);
        return outage == null && at != null && Duration.between(at, clock.instant()).abs().compareTo(time) < 0;
    }

    @Override
    public String current() {
        return guarded("current", service::current);
    }

    @Override
    public Wrapped wrap(byte[] key, byte[] context) {
        KeyService.Ciphertext result = guarded("wrap", () -> service.encrypt(base64(key), base64(context)));
        Wrapped wrapped = new Wrapped(result.masterKey(), new ValueWriter(VERSION).text(result.text()).toValue());
        // With a policy that only allows encrypting, a rewrap would succeed, and secrets would fail after the next restart.
        if (!Arrays.equals(unwrap(wrapped, context), key)) {
            throw unavailable(service.http().failure(Cause.INVALID, "does not return the key that it encrypted"));
        }
        return wrapped;
    }

    @Override
    public byte[] unwrap(Wrapped wrapped, byte[] context) {
        var ciphertext = new KeyService.Ciphertext(wrapped.masterKey(),
                new ValueReader(wrapped.bytes(), VERSION).text("ciphertext"));
        byte[] key = guarded(List.of(wrapped, base64(context)),
                () -> decode(service.decrypt(ciphertext, base64(context))));
        confirmed.put(wrapped.masterKey(), clock.instant());
        return key;
    }

    private byte[] decode(String key) {
        if (!key.matches("[A-Za-z0-9+/]{43}=")) {
            throw service.http().failure(Cause.INVALID, "responded without a key of " + KEY_BYTES + " bytes");
        }
        return Base64.getDecoder().decode(key);
    }

    /** Renews the sign-in, or tests whether an outage is over. Call it every few seconds; it usually sends nothing. */
    public void maintain() {
        rejected.clear();
        Outage known = outage;
        if (known == null) {
            service.keepSignedIn();
            return;
        }
        try {
            var _ = known.call().get();
            outage = null;
        } catch (StoreReadException e) {
            outage = OUTAGES.contains(e.kind()) ? new Outage(e, known.call()) : null;
        }
    }

    private <T> T guarded(Object request, Supplier<T> call) {
        Outage known = outage;
        StoreReadException earlier = known == null ? rejected.get(request) : known.failure();
        if (earlier != null) {
            throw unavailable(earlier);
        }
        if (!calls.tryAcquire()) {
            throw unavailable(service.http().failure(Cause.TIMEOUT, "has yet to respond to " + MAX_CALLS + " calls"));
        }
        try {
            return call.get();
        } catch (StoreReadException e) {
            confirmed.clear();
            if (OUTAGES.contains(e.kind())) {
                outage = new Outage(e, call);
            } else {
                rejected.put(request, e);
            }
            throw unavailable(e);
        } finally {
            calls.release();
        }
    }

    private static MasterKeyUnavailableException unavailable(StoreReadException cause) {
        return new MasterKeyUnavailableException("the master key is unavailable: " + cause.getMessage(), cause);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public void close() {
        service.http().close();
    }
}
