package dev.roster.spring.flags;

import dev.roster.api.config.BindingError;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.api.flags.FlagUsesRequest;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ApiCall;
import dev.roster.client.ImportedConfig;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last readable version of one flag set, from the stream or the last good copy. Thread-safe. */
final class WatchedFlagSet implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedFlagSet.class);

    private final RosterClient client;
    private final String name;
    private final ImportedConfig watch;
    private volatile Map<String, ProvidedFlag> flags = Map.of();
    private volatile @Nullable ItemDeliveryRequest delivery;
    private @Nullable ConfigState seen;
    private long applied;

    WatchedFlagSet(RosterClient client, String name, Runnable listener) {
        this.client = client;
        this.name = name;
        this.watch = client.watch().importConfig(FlagSet.ITEM_PREFIX + name, listener);
        watch.lastGood().ifPresent(this::apply);
    }

    void awaitServer(Duration timeout) {
        try {
            watch.await(timeout);
        } catch (RosterRejectedException e) {
            LOG.warn("Flag set '{}' cannot be read: {}", name, e.getMessage());
        }
    }

    /** Applies the state that the stream has delivered, and returns the flags. */
    synchronized Map<String, ProvidedFlag> refresh() {
        watch.current().filter(state -> !state.equals(seen)).ifPresent(this::apply);
        return flags;
    }

    private synchronized void apply(ConfigState state) {
        seen = state;
        ConfigItem item = state.item();
        long version = item == null ? 0 : item.version();
        FlagSet set = item == null ? FlagSet.EMPTY : FlagSet.parse(item.content());
        if (set.readable()) {
            flags = set.flags().values().stream()
                    .collect(Collectors.toMap(Flag::key, flag -> new ProvidedFlag(flag, flags.get(flag.key()))));
            applied = version;
            watch.accept(state);
        }
        set.problems().forEach(problem -> LOG.warn("Version {} of flag set '{}': {}", version, name, problem));
        delivery = new ItemDeliveryRequest(state.name(), version, applied, set.problems().stream().map(Object::toString)
                .map(text -> new BindingError(null, text.substring(0, Math.min(text.length(), 500)))).toList());
    }

    /** Returns whether its flags are known, or it is known that there are none for this application. */
    boolean isKnown() {
        return delivery != null || watch.denial().isPresent();
    }

    /** A denied item is left out, because the server would deny the whole report. */
    Optional<ItemDeliveryRequest> delivery() {
        return watch.denial().isPresent() ? Optional.empty() : Optional.ofNullable(delivery);
    }

    /** Reports the flags that were evaluated since the last successful report. Blocks. */
    void reportUses() {
        List<ProvidedFlag> used = flags.values().stream().filter(flag -> flag.used().getAndSet(false)).toList();
        if (used.isEmpty()) {
            return;
        }
        try {
            client.retryingFor(Duration.ZERO).api()
                    .tell(ApiCall.post("/namespaces/{namespace}/flag-sets/{set}/uses", client.namespace(), name)
                            .body(new FlagUsesRequest(used.stream().map(ProvidedFlag::key).toList())));
        } catch (RuntimeException e) {
            // Credentials come from the application and may throw anything; the schedule must continue.
            used.forEach(flag -> flag.used().set(true));
            LOG.debug("The use of flags will be reported later", e);
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
