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
 * Measures which tokens end next that programs use: without another one, these are refused from then on. A token counts that was
 * shown to this member within a day, so one in whose place there is another is forgotten. Who goes on to show one that has ended
 * keeps it here. Members don't tell each other, since that would take a write for what is read.
 *
 * <p>Tokens that were made for a short time are left out: whoever makes one for a day makes the next one, too, and sessions of the
 * console would hide all others.
 *
 * <p>{@link #note} may be called by any thread, {@link #look} by one.
 */
public final class UsedTokens {

    /** A job that runs every night keeps its token here, also when clocks are set back. */
    static final Duration RECENT = Duration.ofHours(25);

    /** Shortest time to live of a token that counts. */
    static final Duration LONG = Duration.ofDays(14);

    /** Before that there is nothing to do, and nothing to remember. */
    static final Duration SOON = Duration.ofDays(30);

    /** Most time series. Who renews these sees the next ones. */
    static final int MAX_MEASURED = 10;

    /** Most tokens that are remembered, in some megabytes; others have to wait until one of them is forgotten. */
    static final int MAX_KEPT = 10_000;

    /** How exactly to remember when a token was shown, so that a request seldom has to write. */
    private static final Duration STEP = Duration.ofMinutes(1);

    private static final Comparator<Token> NEXT = Comparator.comparing(Token::expiresAt)
            .thenComparing(token -> token.id().value());

    private final Store store;
    private final InstantSource clock;
    private final MultiGauge remaining;
    private final Map<TokenId, Use> uses = new ConcurrentHashMap<>();
    private List<Token> measured = List.of();

    private record Use(Token token, Instant last) {}

    /** Makes it. */
    public UsedTokens(Store store, InstantSource clock, MeterRegistry meters) {
        this.store = store;
        this.clock = clock;
        this.remaining = MultiGauge.builder("roster.token.remaining").baseUnit("seconds")
                .description(
                        "Time until a token ends that was shown to this member within a day; below 0 when it has ended")
                .register(meters);
    }

    /** Remembers that a token was shown, if it ends soon. */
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

    /** Forgets tokens that are no longer used or have been revoked, and measures those that end next. */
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

    /** One that has ended may have been cleared away, which is no reason to be silent about it. */
    private static boolean isRevoked(ReadView view, Token token, Instant now) {
        return now.isBefore(token.expiresAt()) && TokenTable.findById(view, token.id()).isEmpty();
    }

    private Row<?> row(Token token) {
        return Row.of(Tags.of("token", token.id().value(), "user", token.user()),
                () -> Duration.between(clock.instant(), token.expiresAt()).toSeconds());
    }
}
