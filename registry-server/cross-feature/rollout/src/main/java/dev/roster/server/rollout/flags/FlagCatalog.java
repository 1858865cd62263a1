package dev.roster.server.rollout.flags;

import dev.roster.api.flags.FeatureFlag;
import dev.roster.api.flags.FeatureFlag.Staleness;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists flags with their owners and use, and finds the stale ones. Thread-safe. */
public final class FlagCatalog {

    /** Limit (Feature flags): Time after which an unused or constant flag is stale. */
    private static final Duration STALE_AFTER = Duration.ofDays(30);

    private final Store store;
    private final InstantSource clock;
    private final CompiledSets sets;
    private final FlagUses uses;

    public FlagCatalog(Store store, InstantSource clock, CompiledSets sets, FlagUses uses) {
        this.store = store;
        this.clock = clock;
        this.sets = sets;
        this.uses = uses;
    }

    /**
     * Selects flags.
     *
     * @param set empty for all sets
     * @param text part of the set, key, owner or description, in any case
     */
    public record Query(String set, String text, boolean staleOnly, int offset, int limit) {
        public Query {
            InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
            InvalidArgumentException.checkRange("limit", limit, 1, FlagSet.MAX_FLAGS);
            text = text.toLowerCase(Locale.ROOT);
        }

        boolean matches(FeatureFlag flag) {
            return Stream.of(flag.set(), flag.key(), flag.owner(), flag.description())
                    .anyMatch(field -> field != null && field.toLowerCase(Locale.ROOT).contains(text));
        }
    }

    /** Lists the flags of the sets that the caller may read. */
    public FeatureFlags list(Caller caller, NamespaceName namespace, Query query) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView view = store.view();
        List<FeatureFlag> page = new ArrayList<>();
        List<String> invalid = new ArrayList<>();
        int total = 0;
        int stale = 0;
        int selected = 0;
        for (ConfigView.ItemPage.Entry entry : CompiledSets.list(new ConfigView(view), namespace)) {
            String name = CompiledSets.name(entry.item());
            if (!caller.may(Role.READER, entry.item().place()) || !(query.set.isEmpty() || query.set.equals(name))) {
                continue;
            }
            FlagSet set = sets.get(new ConfigView(view), entry.item());
            if (!set.problems().isEmpty()) {
                invalid.add(name);
            }
            for (var times : uses.current(view, entry.item(), entry.current()).flags().entrySet()) {
                FeatureFlag flag = describe(name, Objects.requireNonNull(set.flags().get(times.getKey())),
                        times.getValue());
                if (query.matches(flag)) {
                    total++;
                    stale += flag.stale() == null ? 0 : 1;
                    if ((flag.stale() != null || !query.staleOnly) && selected++ >= query.offset
                            && page.size() < query.limit) {
                        page.add(flag);
                    }
                }
            }
        }
        return new FeatureFlags(total, stale, page, invalid);
    }

    private FeatureFlag describe(String set, Flag flag, SetUsage.Times times) {
        return new FeatureFlag(set, flag.key(), flag.enabled(), flag.type(), flag.defaultVariant(), flag.targeted(),
                Objects.toString(flag.metadata().get("owner"), null),
                Objects.toString(flag.definition().getOrDefault("description", flag.metadata().get("description")),
                        null),
                times.changed(), times.used(),
                staleness(flag, times));
    }

    private @Nullable Staleness staleness(Flag flag, SetUsage.Times times) {
        Instant now = clock.instant();
        if (flag.metadata().get("expires") instanceof String date
                && LocalDate.parse(date).isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC))) {
            return Staleness.EXPIRED;
        }
        if (Boolean.TRUE.equals(flag.metadata().get("permanent"))) {
            return null;
        }
        if (Objects.requireNonNullElse(times.used(), times.created()).plus(STALE_AFTER).isBefore(now)) {
            return Staleness.UNUSED;
        }
        return !flag.targeted() && times.changed().plus(STALE_AFTER).isBefore(now) ? Staleness.CONSTANT : null;
    }
}
