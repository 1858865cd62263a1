package dev.roster.server.config.reference;

import dev.roster.api.secrets.SecretStore;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When the credential of a store expires. The leader writes it again as each warning becomes due, which sends a notification.
 *
 * @param number that of the settings whose credential is meant
 * @param notedAt when this was written
 */
public record CredentialExpiry(NamespaceName namespace, String store, long number, Instant at, Instant notedAt) {

    private static final String PREFIX = "config/secret-store-expiry/";
    private static final int FORMAT = 1;

    /** Times are computed from leases, so they differ slightly between members and renewals. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    static Key key(StoreBinding binding) {
        return Key.of(PREFIX + binding.namespace() + '/' + binding.name());
    }

    /** Returns when the present credential expires, if that is known. */
    static Optional<Instant> of(ReadView view, StoreBinding binding) {
        return view.find(key(binding)).map(CredentialExpiry::read).filter(one -> one.number == binding.number())
                .map(CredentialExpiry::at);
    }

    /**
     * Returns what brings the record up to date, if anything.
     *
     * @param at null if the credential has no known expiry
     */
    static Optional<Txn> update(ReadView view, StoreBinding binding, @Nullable Instant at, Instant now) {
        Optional<CredentialExpiry> stored = view.find(key(binding)).map(CredentialExpiry::read);
        Optional<CredentialExpiry> present = stored.filter(one -> one.number == binding.number());
        List<Compare> unchanged = List.of(Compare.unchanged(view, binding.key()),
                Compare.unchanged(view, key(binding)));
        if (at == null) {
            return stored.map(_ -> Txn.when(unchanged, new DeleteKeys(key(binding))));
        }
        CredentialExpiry next = new CredentialExpiry(binding.namespace(), binding.name(), binding.number(), at, now);
        return present.filter(next::isLike).isPresent()
                ? Optional.empty()
                : Optional.of(Txn.when(unchanged, new PutKey(key(binding), next.toValue())));
    }

    /** Returns whether this is a warning that the earlier record has not given. */
    public boolean warnsAfter(@Nullable CredentialExpiry before) {
        return warningsDue() > 0 && (before == null || !isLike(before));
    }

    private boolean isLike(CredentialExpiry other) {
        return Duration.between(at, other.at).abs().compareTo(TOLERANCE) < 0 && warningsDue() <= other.warningsDue();
    }

    private long warningsDue() {
        return Stream.of(SecretStore.EXPIRY_WARNING, Duration.ofDays(1))
                .filter(ahead -> notedAt.plus(ahead).isAfter(at)).count();
    }

    Value toValue() {
        return new ValueWriter(FORMAT).number(number).instant(at).instant(notedAt).toValue();
    }

    public static CredentialExpiry read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(PREFIX.length()).split("/", 2);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        CredentialExpiry expiry = new CredentialExpiry(new NamespaceName(names[0]), names[1], reader.number("number"),
                reader.instant("at"), reader.instant("notedAt"));
        reader.end();
        return expiry;
    }
}
