package dev.roster.server.loglevel;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.api.logging.ServiceLogLevel;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The temporary log levels at one revision and time. Checks no access. */
record LevelView(ReadView view, Instant now) {
    static final String ROOT = "log-levels/";

    static Key key(ServiceKey service) {
        return Key.of(ROOT + service.namespace() + '/' + service.name() + '!');
    }

    static Key key(InstanceKey instance) {
        return Key.of(key(instance.service()).utf8() + instance.id());
    }

    static ServiceKey serviceOf(Key key) {
        String[] names = key.utf8().split("[/!]", -1);
        return ServiceKey.of(names[1], names[2]);
    }

    /** Returns null for the key of a service. */
    static @Nullable InstanceKey instanceOf(Key key) {
        String id = key.utf8().substring(key.utf8().indexOf('!') + 1);
        return id.isEmpty() ? null : new InstanceKey(serviceOf(key), new InstanceId(id));
    }

    /** The lease is that of the longest level, and a new leader extends it, so the record can hold expired levels. */
    List<StoredLevel> at(Key key) {
        return view.find(key).map(StoredLevel::read).orElse(List.of()).stream()
                .filter(level -> level.remaining(now).isPositive()).toList();
    }

    /** Each write stores this list, so a level of the service that the record lacks is newer than all that it has. */
    List<StoredLevel> of(InstanceKey instance) {
        List<StoredLevel> own = at(key(instance));
        List<StoredLevel> shared = at(key(instance.service()));
        List<StoredLevel> added = shared.stream().filter(level -> !contains(own, level)).toList();
        return Stream.concat(own.stream().flatMap(level -> {
            if (level.isShared() && !contains(shared, level)) {
                return level.ending().filter(one -> one.state() != LogLevelState.ENDED).stream();
            }
            return added.stream().anyMatch(newer -> newer.logger().equals(level.logger()))
                    ? level.ending().stream()
                    : Stream.of(level);
        }), added.stream()).toList();
    }

    static boolean contains(List<StoredLevel> levels, StoredLevel level) {
        return levels.stream().anyMatch(one -> one.id().equals(level.id()));
    }

    /** Returns whether a key has levels that were set there, as opposed to confirmations of those of its service. */
    boolean hasOwn(Key key) {
        return at(key).stream().anyMatch(level -> !level.isShared() || instanceOf(key) == null);
    }

    /** An instance may ask before it is registered, and then gets the levels of its service. */
    InstanceLogLevels show(InstanceKey instance) {
        LogLevelSupport support = support(instance);
        String startTime = startTime(instance);
        boolean shares = support == LogLevelSupport.ENABLED || support == LogLevelSupport.UNREGISTERED;
        return new InstanceLogLevels(view.revision().value(), support,
                NamespaceRules.read(view, instance.service().namespace()).reviewRequired(),
                of(instance).stream()
                        .filter(level -> level.state() != LogLevelState.ENDED && (shares || !level.isShared()))
                        .map(level -> level.show(now,
                                support == LogLevelSupport.ENABLED && Objects.equals(level.startTime(), startTime),
                                instance))
                        .toList());
    }

    /** Returns the levels of a service and its instances, oldest first. */
    List<ServiceLogLevel> show(ServiceKey service) {
        Map<String, Map<String, TemporaryLogLevel>> byId = new HashMap<>();
        at(key(service)).forEach(level -> byId.put(level.id(), new TreeMap<>()));
        Set<InstanceKey> running = Set.copyOf(accepting(service));
        Stream.concat(running.stream(), keys(key(service).utf8()).flatMap(key -> Stream.ofNullable(instanceOf(key))))
                .distinct()
                .forEach(instance -> show(instance).levels().stream()
                        .filter(level -> level.instance() != null || running.contains(instance))
                        .forEach(level -> byId.computeIfAbsent(level.id(), _ -> new TreeMap<>())
                                .put(instance.id().value(), level)));
        return byId.entrySet().stream().map(one -> summary(service, one.getKey(), one.getValue()))
                .sorted(Comparator.comparing((ServiceLogLevel one) -> one.level().setAt())
                        .thenComparing(one -> one.level().id()))
                .toList();
    }

    private ServiceLogLevel summary(ServiceKey service, String id, Map<String, TemporaryLogLevel> byInstance) {
        List<TemporaryLogLevel> copies = List.copyOf(byInstance.values());
        int confirmed = (int) copies.stream().filter(one -> one.state() == LogLevelState.ACTIVE).count();
        String error = copies.stream().flatMap(one -> Stream.ofNullable(one.error())).sorted().findFirst().orElse(null);
        TemporaryLogLevel level = at(key(service)).stream().filter(one -> one.id().equals(id)).findFirst()
                .map(one -> one.with(confirmed > 0 ? LogLevelState.ACTIVE : LogLevelState.PENDING, error).show(now,
                        true, null))
                .orElseGet(copies::getFirst);
        return new ServiceLogLevel(service.namespace().value(), service.name().value(), level, confirmed,
                List.copyOf(byInstance.keySet()));
    }

    Stream<Key> keys(String prefix) {
        return view.read(KeyRange.prefix(prefix), Integer.MAX_VALUE).keys().stream().map(KeyValue::key);
    }

    List<RegisteredInstance> instances(ServiceKey service) {
        return RegistryView.withUnhealthy(view).service(service).instances();
    }

    List<InstanceKey> accepting(ServiceKey service) {
        return instances(service).stream().filter(one -> support(one) == LogLevelSupport.ENABLED)
                .map(RegisteredInstance::key).toList();
    }

    /** Tells a process from its predecessor with the same id. */
    @Nullable
    String startTime(InstanceKey instance) {
        return RegistryView.withUnhealthy(view).findInstance(instance)
                .map(found -> found.registration().traits().metadata().get("start-time")).orElse(null);
    }

    LogLevelSupport support(InstanceKey instance) {
        return RegistryView.withUnhealthy(view).findInstance(instance).map(LevelView::support)
                .orElse(LogLevelSupport.UNREGISTERED);
    }

    /** Reads what the instance itself registered: an operator's override cannot undo an opt-out. */
    private static LogLevelSupport support(RegisteredInstance instance) {
        return switch (instance.registration().traits().metadata().getOrDefault(LogLevelSupport.METADATA, "")) {
            case "enabled" -> LogLevelSupport.ENABLED;
            case "disabled" -> LogLevelSupport.DISABLED;
            default -> LogLevelSupport.UNSUPPORTED;
        };
    }
}
