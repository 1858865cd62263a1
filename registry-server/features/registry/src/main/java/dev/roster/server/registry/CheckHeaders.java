package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Http;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the headers of HTTP checks, which are usually credentials. They stay in plain text only where the alternative is
 * to reject a registration for good: without a master key, and until an upgrade is finalized. Thread-safe; may block on the
 * store and on a key service.
 */
public final class CheckHeaders {
    private static final int VERSION = 1;

    private final Store store;
    private final @Nullable Cipher cipher;

    /** Encrypts with the data key of a namespace. Both methods throw while that key is unavailable. */
    public interface Cipher {
        /** Returns one line of text. */
        String encrypt(NamespaceName namespace, byte[] data);

        byte[] decrypt(NamespaceName namespace, String encrypted);
    }

    /**
     * Creates the service.
     *
     * @param cipher null if no master key is configured
     */
    public CheckHeaders(Store store, @Nullable Cipher cipher) {
        this.store = store;
        this.cipher = cipher;
    }

    /** Returns a registration as it is to be stored. */
    Registration encrypt(NamespaceName namespace, Registration registration, @Nullable RegisteredInstance present) {
        if (cipher == null || !canEncrypt(registration)) {
            return registration;
        }
        return replace(present == null ? registration : reuse(registration, present),
                http -> encrypt(cipher, namespace, http));
    }

    /**
     * Replaces each check with its stored form if that has the same headers. Equal headers encrypt differently, and a check
     * that looks new loses its state.
     */
    Registration reuse(Registration registration, RegisteredInstance present) {
        NamespaceName namespace = present.key().service().namespace();
        return registration.withChecks(registration.checks().stream()
                .map(check -> present.registration().checks().stream()
                        .filter(stored -> hasPlainHeaders(check) && stored.id().equals(check.id())
                                && check.equals(replace(stored, http -> decrypt(namespace, http))))
                        .findAny().orElse(check))
                .toList());
    }

    /** Returns whether a registration has headers in plain text that can be encrypted now. */
    public boolean canEncrypt(Registration registration) {
        return cipher != null && registration.checks().stream().anyMatch(CheckHeaders::hasPlainHeaders)
                && LastResort.isAvailable(store);
    }

    /** Encrypts the headers that an instance was stored with in plain text. Its checks keep their states. */
    public void encryptStored(InstanceKey instance) {
        var _ = new InstanceUpdates(store).update(instance,
                present -> redefine(present, encrypt(instance.service().namespace(), present.registration(), null)));
    }

    /** Returns a check with the headers to send. */
    public Http decrypt(NamespaceName namespace, Http check) {
        String encrypted = check.encryptedHeaders();
        if (encrypted == null) {
            return check;
        }
        if (cipher == null) {
            throw new IllegalStateException("the headers of a check are encrypted, and this member has no master key");
        }
        return check.with(CheckFields.request(new ValueReader(cipher.decrypt(namespace, encrypted), VERSION)), null);
    }

    /** Returns where a namespace has records with encrypted headers, for key rotation. */
    public static KeyRange records(NamespaceName namespace) {
        return RegistryKeys.all(namespace);
    }

    /** Returns the namespace of one of the {@link #records}. */
    public static NamespaceName namespaceOf(KeyValue stored) {
        return RegistryKeys.service(stored.key()).namespace();
    }

    /** Returns the encrypted headers of each check in one of the {@link #records}. */
    public static List<String> encryptedIn(KeyValue stored) {
        return RegistryKeys.isDefinition(stored.key())
                ? List.of()
                : InstanceRecord.read(stored).registration().checks().stream()
                        .map(check -> check.method() instanceof Http http ? http.encryptedHeaders() : null)
                        .filter(Objects::nonNull).toList();
    }

    /** Returns a record with replacements for what {@link #encryptedIn} returned. */
    public static Value rewrite(KeyValue stored, List<String> encrypted) {
        RegisteredInstance instance = InstanceRecord.read(stored);
        Iterator<String> next = encrypted.iterator();
        return InstanceRecord.write(redefine(instance, replace(instance.registration(),
                http -> http.encryptedHeaders() == null ? http : http.with(http.request(), next.next()))));
    }

    private static Http encrypt(Cipher cipher, NamespaceName namespace, Http check) {
        if (check.request().headers().isEmpty()) {
            return check;
        }
        ValueWriter writer = new ValueWriter(VERSION);
        CheckFields.request(writer, check.request());
        return check.with(new CheckRequest(check.request().method(), Map.of()),
                cipher.encrypt(namespace, writer.toBytes()));
    }

    private static boolean hasPlainHeaders(Check check) {
        return check.method() instanceof Http http && !http.request().headers().isEmpty();
    }

    private static Registration replace(Registration registration, UnaryOperator<Http> change) {
        return registration.withChecks(registration.checks().stream().map(check -> replace(check, change)).toList());
    }

    private static Check replace(Check check, UnaryOperator<Http> change) {
        CheckMethod method = check.method() instanceof Http http ? change.apply(http) : check.method();
        return new Check(check.id(), method, check.initial(), check.deregisterAfter());
    }

    /** Returns an instance with another form of the same checks, in the same order. */
    private static RegisteredInstance redefine(RegisteredInstance instance, Registration registration) {
        Iterator<Check> next = registration.checks().iterator();
        List<CheckState> states = instance.checks().stream()
                .map(state -> new CheckState(next.next(), state.status(), state.output(), state.since())).toList();
        return new RegisteredInstance(instance.key(), registration, states, instance.interventions(),
                instance.registeredAt(), instance.statusSince(), instance.healthySince(), instance.stability(),
                instance.revision(), instance.failing(), instance.fallback());
    }
}
