package dev.roster.server.config.effective;

import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.check.CatalogReader;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.ClientHealth;
import dev.roster.server.config.delivery.ClientKey;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.delivery.PropertyStates.Property;
import dev.roster.server.config.effective.EffectiveConfig.EffectiveProperty;
import dev.roster.server.config.effective.EffectiveConfig.Origin;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.security.Application;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the effective configuration of an application with what its running instances report. They report versions
 * and states but no values, so their values are read from those versions. Thread-safe.
 */
public final class Explanations {
    private static final String SHARED = "application";
    private static final int MAX_ITEMS = 100;
    /** Limit (Configuration): Combinations of versions and profiles that are read to explain an application. */
    private static final int MAX_READINGS = 20;
    private static final int MAX_DEVIATIONS = 2_000;

    private final Store store;
    private final EffectiveConfigs configs;
    private final ItemClients clients;
    private final ClientHealth health;
    private final ApplicationVersions registry;

    public Explanations(Store store, EffectiveConfigs configs, ItemClients clients, ClientHealth health,
            ApplicationVersions registry) {
        this.store = store;
        this.configs = configs;
        this.clients = clients;
        this.health = health;
        this.registry = registry;
    }

    /**
     * A configuration with what the instances make of it.
     *
     * @param target the one that was asked for, or that of the only instance asked for
     * @param deviations each with the ids of its instances
     * @param known whether anything in the namespace names the application
     */
    public record Explanation(Target target, EffectiveConfig config, int instances,
            Map<Deviation, SortedSet<String>> deviations, boolean complete, boolean known) {}

    /** What an instance has instead of an effective value. The API's {@code InstanceValue} describes the parts. */
    public record Deviation(String property, DeliveryState state, @Nullable Origin value, @Nullable String detail) {}

    /**
     * Explains a configuration. If the target has profiles, only the instances with those count.
     *
     * @param id the only instance that counts, null for all
     */
    public Explanation explain(Caller caller, Target asked, @Nullable String id, String prefix,
            @Nullable SecretForm wanted) {
        ReadView view = store.view();
        List<ItemKey> items = new ConfigView(view).itemKeys(asked.namespace(), null,
                item -> (belongsTo(item, asked.application()) || belongsTo(item, SHARED))
                        && caller.may(Role.READER, item.place()),
                MAX_ITEMS);
        List<ItemClients.Named> lists = items.stream()
                .map(item -> clients.list(caller, item, id == null ? asked.application() : id, null,
                        ItemClients.MAX_CLIENTS))
                .toList();
        List<RunningInstance> all = instances(asked, lists);
        List<RunningInstance> running = all.stream().filter(one -> (id == null || one.id().equals(id))
                && (asked.profiles().isEmpty() || hasProfiles(one, asked))).toList();
        Target target = id == null || running.isEmpty() ? asked : targetOf(running.getFirst(), asked).orElse(asked);
        Readings readings = new Readings(view, target, prefix, ConfigSecrets.form(caller, target.namespace(), wanted),
                configs.get(caller, target, prefix, wanted));
        running.forEach(readings::compare);
        boolean known = !all.isEmpty() || items.stream().anyMatch(item -> belongsTo(item, asked.application()))
                || Application.exists(view, asked.namespace(), asked.application())
                || CatalogReader.applications(view, asked.namespace()).contains(asked.application())
                || registry.isRegistered(asked.namespace(), asked.application());
        return new Explanation(target, readings.expected, running.size(), readings.deviations,
                readings.complete && items.size() < MAX_ITEMS && lists.stream().allMatch(
                        list -> list.complete() && list.withHiddenProfiles().isEmpty()),
                known);
    }

    private static boolean belongsTo(ItemKey item, String application) {
        return (item.name().value() + '-').startsWith(application + '-');
    }

    private List<RunningInstance> instances(Target target, List<ItemClients.Named> lists) {
        Map<ClientKey, RunningInstance> instances = new LinkedHashMap<>();
        for (ItemClients.Named list : lists) {
            for (Client client : list.named()) {
                String id = Objects.requireNonNullElse(client.instance(), client.client().value());
                if (target.application().equals(client.application()) && !hasEnded(target, client, id)) {
                    instances.computeIfAbsent(client.key(),
                            key -> new RunningInstance(id, list.profiles().getOrDefault(key, List.of()),
                                    new HashMap<>()))
                            .items().put(list.item().name(), client.report());
                }
            }
        }
        // Other members share only a sample of their clients for each item.
        List<ItemName> sampled = lists.stream().filter(list -> !list.complete()).map(list -> list.item().name())
                .toList();
        return instances.values().stream()
                .filter(one -> targetOf(one, target).stream().flatMap(own -> own.items().stream())
                        .filter(sampled::contains).allMatch(one.items()::containsKey))
                .toList();
    }

    /** A report outlives its instance by minutes. */
    private boolean hasEnded(Target target, Client client, String id) {
        ClientHealth.State state = health.of(target.namespace(),
                Objects.requireNonNullElse(client.service(), target.application()), id, client.reportedAt()).state();
        return state == ClientHealth.State.STOPPED || state == ClientHealth.State.CRASHED;
    }

    private static boolean hasProfiles(RunningInstance instance, Target target) {
        return Set.copyOf(instance.profiles().isEmpty() ? List.of("default") : instance.profiles())
                .equals(Set.copyOf(target.acceptedProfiles()));
    }

    /** Keeps the order of profiles that the caller gave. */
    private static Optional<Target> targetOf(RunningInstance instance, Target asked) {
        return hasProfiles(instance, asked)
                ? Optional.of(asked)
                : Target.ifValid(asked.namespace(), asked.application(), instance.profiles());
    }

    /** Reads each combination of profiles and versions once. For one response. */
    private final class Readings {
        private final ReadView view;
        private final Target target;
        private final String prefix;
        private final SecretForm form;
        private final EffectiveConfig expected;
        private final Map<String, EffectiveProperty> effective;
        private final Map<List<Object>, Map<String, EffectiveProperty>> read = new HashMap<>();
        private final Map<Deviation, SortedSet<String>> deviations = new HashMap<>();
        private boolean complete = true;

        Readings(ReadView view, Target target, String prefix, SecretForm form, EffectiveConfig expected) {
            this.view = view;
            this.target = target;
            this.prefix = prefix;
            this.form = form;
            this.expected = expected;
            this.effective = byIdentity(expected);
        }

        void compare(RunningInstance instance) {
            Map<ItemName, Long> versions = new HashMap<>();
            instance.items().forEach((item, report) -> versions.put(item, report.applied()));
            Map<String, EffectiveProperty> own = read(instance, versions);
            complete &= instance.isComplete();
            if (own == null) {
                return;
            }
            Map<String, Deviation> found = new HashMap<>();
            Stream.concat(effective.keySet().stream(), own.keySet().stream()).distinct().forEach(identity -> {
                Origin has = chosen(own, identity);
                Origin wanted = chosen(effective, identity);
                if (has == null || wanted == null || !has.value().equals(wanted.value())) {
                    found.put(identity, new Deviation(name(identity, own), DeliveryState.IN_EFFECT, has,
                            instance.reason(expected, target.profiles(),
                                    Stream.of(has, wanted).filter(Objects::nonNull).map(Origin::item).toList())));
                }
            });
            instance.items().forEach((item, report) -> report.properties().listed().stream()
                    .filter(one -> one.state() != DeliveryState.IN_EFFECT && one.state() != DeliveryState.REJECTED)
                    .forEach(one -> addReported(instance, versions, own, item, one, found)));
            for (Deviation one : found.values()) {
                if (deviations.size() < MAX_DEVIATIONS || deviations.containsKey(one)) {
                    deviations.computeIfAbsent(one, _ -> new TreeSet<>()).add(instance.id());
                } else {
                    complete = false;
                }
            }
        }

        private void addReported(RunningInstance instance, Map<ItemName, Long> versions,
                Map<String, EffectiveProperty> own, ItemName item, Property reported, Map<String, Deviation> found) {
            String name = SpringName.of(reported.name()).identity();
            boolean held = reported.state() == DeliveryState.NEEDS_RESTART;
            Map<String, EffectiveProperty> before = held
                    ? before(instance, versions, item, reported.version())
                    : Map.of();
            // A list is reported as one property.
            Stream.concat(own.keySet().stream(), before.keySet().stream())
                    .filter(identity -> identity.equals(name) || (identity.startsWith(name + '.')
                            && Character.isDigit(identity.charAt(name.length() + 1))))
                    .forEach(identity -> {
                        Origin has = chosen(own, identity);
                        if (held) {
                            found.put(identity, new Deviation(name(identity, own.containsKey(identity) ? own : before),
                                    reported.state(), chosen(before, identity), reported.detail()));
                        } else if (has != null && has.item().equals(item)) {
                            found.put(identity, new Deviation(name(identity, own), reported.state(),
                                    reported.state() == DeliveryState.OVERRIDDEN ? null : has, reported.detail()));
                        }
                    });
        }

        /** Returns the properties before a version of an item; none if that is no longer known. */
        private Map<String, EffectiveProperty> before(RunningInstance instance, Map<ItemName, Long> versions,
                ItemName item, long version) {
            Map<ItemName, Long> earlier = new HashMap<>(versions);
            // Not every instance has had the version of a gray release.
            earlier.put(item, new ConfigView(view).history(new ItemKey(target.namespace(), item), version, MAX_ITEMS)
                    .versions().stream().filter(one -> one.action() != ReleaseEntry.Action.STAGED)
                    .map(ReleaseEntry::version).findFirst().orElse(0L));
            return version <= 1 || earlier.get(item) == 0
                    ? Map.of()
                    : Objects.requireNonNullElse(read(instance, earlier), Map.of());
        }

        /** Returns null if a version is no longer kept, or too many were read. */
        private @Nullable Map<String, EffectiveProperty> read(RunningInstance instance, Map<ItemName, Long> versions) {
            ConfigView items = new ConfigView(view);
            Map<String, EffectiveProperty> properties = read.computeIfAbsent(List.of(instance.profiles(), versions),
                    _ -> targetOf(instance, target).filter(_ -> read.size() < MAX_READINGS
                            && versions.entrySet().stream().allMatch(one -> one.getValue() == 0 || items
                                    .findVersion(new ItemKey(target.namespace(), one.getKey()), one.getValue())
                                    .isPresent()))
                            .map(own -> byIdentity(configs.resolve(view, own, prefix, form,
                                    item -> items.findVersion(item, versions.getOrDefault(item.name(), 0L)), false)))
                            .orElse(null));
            complete &= properties != null;
            return properties;
        }

        private String name(String identity, Map<String, EffectiveProperty> other) {
            return Objects.requireNonNull(effective.getOrDefault(identity, other.get(identity))).name();
        }
    }

    private static @Nullable Origin chosen(Map<String, EffectiveProperty> properties, String identity) {
        EffectiveProperty property = properties.get(identity);
        return property == null ? null : property.chosen();
    }

    private static Map<String, EffectiveProperty> byIdentity(EffectiveConfig config) {
        Map<String, EffectiveProperty> properties = new HashMap<>();
        config.properties().forEach(one -> properties.put(SpringName.of(one.name()).identity(), one));
        return properties;
    }
}
