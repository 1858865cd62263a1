package dev.roster.server.federation;

import dev.roster.api.federation.FollowPosition;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.api.federation.FollowedInstance;
import dev.roster.api.federation.FollowedItem;
import dev.roster.api.federation.InstanceOffer;
import dev.roster.api.federation.ItemOffer;
import dev.roster.server.config.ConfigChanges;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects one response to a follower; for each key the last change wins. Not thread-safe. */
final class ExportPage {
    /** A page ends with the revision that brings it to this size. */
    private static final int FULL_BYTES = 512 * 1024;

    /** A page of a revision that brings it beyond this size is not sent. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /** Approximate size of an entry without its free text. It also bounds the number of entries. */
    private static final int ENTRY_BYTES = 300;

    private final Map<InstanceKey, FollowedInstance> instances = new LinkedHashMap<>();
    private final Map<ItemKey, FollowedItem> items = new LinkedHashMap<>();
    private final String datacenter;
    private final List<String> refused;
    private long bytes;

    ExportPage(String datacenter, List<String> refused) {
        this.datacenter = datacenter;
        this.refused = refused;
    }

    /** Adds what a change of a key means for followers, which may be nothing. */
    void add(KeyEvent event, ReadView view) {
        ConfigChanges.decode(event, () -> view).ifPresent(status -> add(status.item(), status.release()));
        RegistryChanges.decodeInstance(event).ifPresent(change -> {
            InstanceOffer offer = offer(change.instance());
            InstanceOffer before = RegistryChanges.decodeInstance(new KeyEvent(event.key(), event.previous(), null))
                    .map(earlier -> offer(earlier.instance())).orElse(null);
            if (!Objects.equals(offer, before)) {
                InstanceKey key = change.key();
                instances.put(key, new FollowedInstance(key.service().namespace().value(), key.service().name().value(),
                        key.id().value(), offer));
                bytes += ENTRY_BYTES + (offer == null ? 0 : Objects.requireNonNull(event.current()).value().size());
            }
        });
    }

    /** Adds an item; null for one that is deleted. */
    void add(ItemKey item, @Nullable Release release) {
        ItemOffer offer = release == null
                ? null
                : new ItemOffer(release.entry().version(), release.entry().format().name().toLowerCase(Locale.ROOT),
                        release.masked(), release.entry().comment(), release.entry().publishedBy());
        items.put(item, new FollowedItem(item.namespace().value(), item.name().value(), offer));
        bytes += ENTRY_BYTES + (offer == null ? 0 : offer.content().length());
    }

    /** Failover instances are not exported, since they would loop back. */
    private static @Nullable InstanceOffer offer(@Nullable RegisteredInstance instance) {
        if (instance == null || !instance.status().isHealthy() || instance.isDrainSuspended()
                || FailoverInstances.isStandIn(instance)) {
            return null;
        }
        Endpoint endpoint = instance.registration().endpoint();
        Traits traits = instance.registration().traits();
        List<String> tags = List.copyOf(traits.tags());
        List<String> allTags = ForeignRegistration.tagsOf(instance);
        Origin origin = instance.registration().origin();
        Map<String, String> longMetadata = origin == null ? Map.of() : origin.declared().metadata();
        return new InstanceOffer(endpoint.host(), endpoint.port(), endpoint.secure(), endpoint.ports(),
                instance.status() == InstanceStatus.WARNING, traits.zone(), traits.cluster(), traits.version(),
                tags, instance.weight(), instance.metadata(), allTags.equals(tags) ? null : allTags,
                longMetadata.isEmpty() ? null : longMetadata);
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    boolean isFull() {
        return bytes >= FULL_BYTES;
    }

    boolean isTooLarge() {
        return bytes > MAX_BYTES;
    }

    FollowedChanges changes(FollowPosition position, boolean current, Duration waited) {
        return new FollowedChanges(datacenter, position, false, current, waited, List.copyOf(instances.values()),
                List.copyOf(items.values()), refused);
    }

    FollowedChanges partOfSnapshot(FollowPosition position) {
        return new FollowedChanges(datacenter, position, true, false, Duration.ZERO, List.copyOf(instances.values()),
                List.copyOf(items.values()), refused);
    }
}
