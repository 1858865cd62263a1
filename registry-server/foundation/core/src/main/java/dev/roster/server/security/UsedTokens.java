package dev.roster.server.security;

import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes the remaining lifetime of the tokens in use that expire next, so that operators can replace them in time. A
 * token counts if it was presented to this member within a day, so replaced tokens drop out, while expired ones that
 * are still presented stay. Members do not share this, since it would turn reads into writes.
 *
 * <p>Short-lived tokens are left out: their clients issue new ones routinely, and console sessions would hide all
 * others.
 *
 * <p>{@link #note} is thread-safe; call {@link #look} from one thread.
 */
public final class UsedTokens {

    /** More than a day, so that a nightly job's token stays listed even when clocks are set back. */
    static final Duration RECENT = Duration.ofHours(25);

    /** Shortest time to live of a token that counts. */
    static final Duration LONG = Duration.ofDays(14);

    /** Tokens that expire later than this are not tracked. */
    static final Duration SOON = Duration.ofDays(30);

    /** Maximum number of time series. Once these tokens are replaced, the next ones appear. */
    static final int MAX_MEASURED = 10;

    /** Maximum number of tracked tokens, a few megabytes; further ones wait for room. */
    static final int MAX_KEPT = 10_000;

    /** The resolution of the last-use time, so that requests seldom update the map. */
    private static final Duration STEP = Duration.ofMinutes(1);

    private static final Comparator<Token> NEXT = Comparator.comparing(Token::expiresAt)
            .thenComparing(token -> token.id().value());

    private final Store store;
    private final InstantSource clock;
    private final MultiGauge remaining;
    private final Map<TokenId, Use> uses = new ConcurrentHashMap<>();
    private List<Token> measured = List.of();

    private record Use(Token token, Instant last) {}

    public UsedTokens(Store store, InstantSource clock, MeterRegistry meters) {
        this.store = store;
        this.clock = clock;
        this.remaining = MultiGauge.builder("roster.token.remaining").baseUnit("seconds")
                .description("Time until a token expires that was used here within a day, by its ID; negative once"
                        + " expired")
                .register(meters);
    }

    /** Records that a token was presented, if it expires soon. */
    void note(Token token, Instant now) {
        if (token.expiresAt().isAfter(now.plus(SOON))
                || token.expiresAt().isBefore(token.createdAt().plus(LONG))) {
            return;
        }
        Use known = uses.get(token.id());
        if (known == null ? uses.size() < MAX_KEPT : !now.isBefore(known.last.plus(STEP))) {
            uses.put(token.id(), new Use(token, now));
        }
    }

    /** Drops unused and revoked tokens, and updates the gauges for those that expire next. */
    public void look() {
        Instant now = clock.instant();
        ReadView view = store.view();
        uses.values().removeIf(use -> use.last.plus(RECENT).isBefore(now) || isRevoked(view, use.token, now));
        List<Token> next = uses.values().stream().map(Use::token).sorted(NEXT).limit(MAX_MEASURED).toList();
        if (!next.equals(measured)) {
            measured = next;
            remaining.register(next.stream().<Row<?>>map(this::row).toList(), true);
        }
    }

    /** An expired token may have been deleted by the sweep, but must still be reported. */
    private static boolean isRevoked(ReadView view, Token token, Instant now) {
        return now.isBefore(token.expiresAt()) && TokenTable.findById(view, token.id()).isEmpty();
    }

    private Row<?> row(Token token) {
        return Row.of(Tags.of("token", token.id().value(), "user", token.user()),
                () -> Duration.between(clock.instant(), token.expiresAt()).toSeconds());
    }
}
