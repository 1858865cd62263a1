package dev.roster.server.coordination;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The claims of one name at one revision.
 *
 * <p>They are ordered by creation revision. Those at the head that fit the limit are granted; the first that does not
 * fit and all after it wait, so a claim for many permits cannot starve. No claim is ever inserted ahead of another, so
 * a granted claim stays granted until it ends.
 *
 * @param target what is claimed
 * @param revision the store revision that this shows
 * @param limit the total of permits; null for a semaphore that is not defined yet
 * @param claims in their order
 */
public record OrderedClaims(ClaimTarget target, long revision, @Nullable Integer limit, List<StoredClaim> claims) {
    private static final int DEFINITION_VERSION = 1;

    public OrderedClaims {
        claims = List.copyOf(claims);
    }

    static OrderedClaims read(ReadView view, ClaimTarget target) {
        List<StoredClaim> claims = view.read(CoordinationKeys.claims(target), Integer.MAX_VALUE).keys().stream()
                .map(StoredClaim::read).sorted(Comparator.comparingLong(StoredClaim::created)).toList();
        return new OrderedClaims(target, view.revision().value(), limit(view, target), claims);
    }

    private static @Nullable Integer limit(ReadView view, ClaimTarget target) {
        if (target.kind().isExclusive()) {
            return 1;
        }
        return view.find(CoordinationKeys.definition(target)).map(OrderedClaims::readLimit).orElse(null);
    }

    static int readLimit(KeyValue definition) {
        ValueReader reader = new ValueReader(definition.value(), DEFINITION_VERSION);
        int limit = (int) reader.number("limit");
        reader.end();
        return limit;
    }

    static Value writeLimit(int limit) {
        return new ValueWriter(DEFINITION_VERSION).number(limit).toValue();
    }

    /** Returns how many claims at the head are granted. */
    public int holding() {
        int most = limit == null ? 0 : limit;
        int taken = 0;
        for (int i = 0; i < claims.size(); i++) {
            taken += claims.get(i).permits();
            if (taken > most) {
                return i;
            }
        }
        return claims.size();
    }

    /** Returns how many permits are held. */
    public int taken() {
        return claims.stream().limit(holding()).mapToInt(StoredClaim::permits).sum();
    }

    public Optional<StoredClaim> find(ClaimId id) {
        return claims.stream().filter(claim -> claim.id().equals(id)).findFirst();
    }

    /** Returns a claim's index, -1 if it does not exist. */
    int indexOf(ClaimId id) {
        for (int i = 0; i < claims.size(); i++) {
            if (claims.get(i).id().equals(id)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns whether a claim is granted. */
    public boolean isHeld(ClaimId id) {
        int index = indexOf(id);
        return index >= 0 && index < holding();
    }

    /** Returns whether a new claim would be granted immediately. */
    boolean fits(int permits, int most) {
        return holding() == claims.size() && taken() + permits <= most;
    }
}
