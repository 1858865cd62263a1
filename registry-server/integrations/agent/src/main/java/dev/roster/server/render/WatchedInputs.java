package dev.roster.server.render;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyTarget;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.Watched;
import dev.roster.server.render.FileReport.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches whatever one file's template reads, for as long as it reads it. Inputs that have not arrived read as empty,
 * so that one run discovers them all; such a run's content is discarded. Not thread-safe.
 */
final class WatchedInputs implements Inputs, AutoCloseable {

    /**
     * Limit (Agent): Keys and prefixes that a template reads.
     *
     * <p>Each has a connection and a thread of its own.
     */
    static final int MAX_KEY_WATCHES = 32;

    private static final int MAX_WARNINGS = 5;

    private final RosterClient client;
    private final FileDefinition file;
    private final Changes changes;
    private final Map<Name, Watched<ServiceInstances>> services = new HashMap<>();
    private final Map<Name, Watched<ConfigState>> configs = new HashMap<>();
    private final Map<Name, FollowedKeys> keys = new HashMap<>();
    private final Map<Name, List<Instance>> lastCallable = new HashMap<>();

    /** For watched keys that were missing: the other tree that had them then. */
    private final Map<Name, Optional<KeyTree>> elsewhere = new HashMap<>();

    /** Per run: one state for each name, however often the template reads it. */
    private final Map<Name, Optional<ServiceInstances>> servicesRead = new HashMap<>();
    private final Map<Name, Optional<ConfigState>> configsRead = new HashMap<>();
    private final Map<Name, List<KeyEntry>> keysRead = new HashMap<>();
    private final Set<String> untold = new TreeSet<>();
    private final Set<String> kept = new TreeSet<>();
    private final Set<String> warnings = new TreeSet<>();
    private boolean lastGoodWillDo;

    /** Notified of changes, on the client's threads. */
    interface Changes {
        void changed();

        /** Called by a listener of the client, which acknowledges the change when that returns. */
        void serviceChanged();
    }

    private record Name(String kind, String namespace, String name) {
        @Override
        public String toString() {
            return kind + " '" + name + "' of the namespace " + namespace;
        }
    }

    WatchedInputs(RosterClient client, FileDefinition file, Changes changes) {
        this.client = client;
        this.file = file;
        this.changes = changes;
    }

    /**
     * Runs the template, and returns the content.
     *
     * @param withLastGood whether the client's disk cache is acceptable; an existing file may be newer than that
     */
    String render(boolean withLastGood) throws RenderFailure, InterruptedException {
        lastGoodWillDo = withLastGood;
        servicesRead.clear();
        configsRead.clear();
        keysRead.clear();
        untold.clear();
        kept.clear();
        warnings.clear();
        elsewhere.keySet().retainAll(keys.keySet());
        boolean refused = isStreamRefused();
        if (refused) {
            dropForbidden(services, this::askForService);
            dropForbidden(configs, this::askForItem);
        }
        String content;
        try {
            content = file.template().render(this, file.timeout());
        } catch (RenderFailure e) {
            requireTold();
            // Keep watching the services: they are still in the old file, and their drains must wait for it.
            dropUnread(keys, keysRead.keySet(), FollowedKeys::close);
            dropUnread(configs, configsRead.keySet(), Watched::close);
            throw e;
        }
        requireTold();
        if (refused) {
            throw new RenderFailure(Outcome.WAITING,
                    "the server rejects the watch stream, though not for a name of this file");
        }
        dropUnread(keys, keysRead.keySet(), FollowedKeys::close);
        dropUnread(configs, configsRead.keySet(), Watched::close);
        dropUnread(services, servicesRead.keySet(), Watched::close);
        lastCallable.keySet().retainAll(services.keySet());
        if (content.isEmpty() && services.isEmpty() && configs.isEmpty() && keys.isEmpty()) {
            warnings.add("its template reads and writes nothing");
        }
        return content;
    }

    /** Returns whether the file depends on a stream that the server rejects; listeners are not notified of that. */
    boolean isStreamRefused() {
        return !(services.isEmpty() && configs.isEmpty())
                && client.watch().status().failure() instanceof RosterRejectedException;
    }

    /** Removes forbidden names from the stream: those added during an outage, or whose access was revoked. */
    private static <T> void dropForbidden(Map<Name, Watched<T>> followed, Consumer<Name> asking) {
        for (Name name : List.copyOf(followed.keySet())) {
            try {
                asking.accept(name);
            } catch (RosterRejectedException _) {
                Objects.requireNonNull(followed.remove(name)).close();
            } catch (RosterException _) {
                // The server became unreachable; the next run tries again.
                return;
            }
        }
    }

    private void askForService(Name name) {
        var _ = in(name).registry().find(name.name());
    }

    private void askForItem(Name name) {
        var _ = in(name).configs().find(name.name());
    }

    /** Returns the services that the last run rendered with their previous instances. */
    Set<String> kept() {
        return new TreeSet<>(kept);
    }

    /** Returns the warnings of the last run as sentences to append to a report. */
    String warnings() {
        return warnings.stream().limit(MAX_WARNINGS).map(text -> " Warning: " + text + ".")
                .collect(Collectors.joining());
    }

    private void requireTold() throws RenderFailure {
        if (!untold.isEmpty()) {
            RosterException failure = client.watch().status().failure();
            throw new RenderFailure(Outcome.WAITING,
                    "no server has returned the " + String.join(", the ", untold) + " yet"
                            + (failure == null ? "" : ": " + failure.getMessage()));
        }
    }

    private static <T> void dropUnread(Map<Name, T> followed, Set<Name> read, Consumer<T> closing) {
        for (Name name : new HashSet<>(followed.keySet())) {
            if (!read.contains(name)) {
                closing.accept(Objects.requireNonNull(followed.remove(name)));
            }
        }
    }

    @Override
    public List<Instance> callable(@Nullable String namespace, String service) throws TemplateError {
        Name name = name("service", namespace, service);
        Optional<ServiceInstances> state = service(name);
        List<Instance> callable = state.map(WatchedInputs::callable).orElse(List.of());
        if (!callable.isEmpty()) {
            lastCallable.put(name, callable);
        } else if (state.isPresent() && file.keepWhenEmpty()) {
            List<Instance> last = lastCallable.get(name);
            if (last == null) {
                throw new TemplateError("the " + name + " has no instance to call. To write the file anyway, set"
                        + " 'when-empty: render' in its definition");
            }
            kept.add(service);
            return last;
        }
        return callable;
    }

    /** Selects instances like the server's load-balancing table. */
    static List<Instance> callable(ServiceInstances service) {
        List<Instance> serving = byId(service).stream().filter(instance -> instance.status().isHealthy()
                || (service.protection().active() && instance.status() == InstanceStatus.DOWN)).toList();
        List<Instance> weighted = serving.stream().filter(instance -> instance.weight() > 0).toList();
        return weighted.isEmpty() ? serving : weighted;
    }

    private static List<Instance> byId(ServiceInstances service) {
        return service.instances().stream().filter(instance -> !isUnresolvable(instance))
                .sorted(Comparator.comparing(Instance::id)).toList();
    }

    /** Servers store an invalid host name below this reserved domain. nginx rejects a whole file for one of them. */
    private static boolean isUnresolvable(Instance instance) {
        return instance.host().endsWith(".invalid");
    }

    @Override
    public List<Instance> instances(@Nullable String namespace, String service) throws TemplateError {
        return service(name("service", namespace, service)).map(WatchedInputs::byId).orElse(List.of());
    }

    private Optional<ServiceInstances> service(Name name) throws TemplateError {
        RosterClient there = in(name);
        Optional<ServiceInstances> state = read(name, services, servicesRead, () -> askForService(name),
                () -> there.watch().service(name.name(), _ -> changes.serviceChanged()));
        state.stream().flatMap(found -> found.instances().stream()).filter(WatchedInputs::isUnresolvable)
                .forEach(instance -> warnings.add("the instance '" + instance.id() + "' of '" + name.name()
                        + "' is left out, since its host name is invalid. Register it with its IP address"));
        return state;
    }

    @Override
    public Optional<ConfigItem> config(@Nullable String namespace, String item) throws TemplateError {
        Name name = name("item", namespace, item);
        RosterClient there = in(name);
        return read(name, configs, configsRead, () -> askForItem(name),
                () -> there.watch().config(item, _ -> changes.changed())).map(ConfigState::item);
    }

    private <T> Optional<T> read(Name name, Map<Name, Watched<T>> followed, Map<Name, Optional<T>> read,
            Runnable asking, Supplier<Watched<T>> following) throws TemplateError {
        Watched<T> watched = followed.get(name);
        if (watched == null) {
            try {
                requireAllowed(name, asking);
                watched = following.get();
            } catch (IllegalArgumentException e) {
                throw new TemplateError("no " + name.kind() + " or namespace can have the name that is given");
            } catch (IllegalStateException e) {
                throw new TemplateError(String.valueOf(e.getMessage()));
            }
            followed.put(name, watched);
            // Listeners are not called when the server confirms what the disk had.
            var _ = watched.fromServer().thenRun(changes::changed);
        }
        Optional<T> state = read.get(name);
        if (state == null) {
            state = lastGoodWillDo || watched.origin() == Watched.Origin.SERVER ? watched.current() : Optional.empty();
            read.put(name, state);
        }
        if (state.isEmpty()) {
            untold.add(name.toString());
        }
        return state;
    }

    /** One forbidden name would make the server reject the stream that all files share. */
    private void requireAllowed(Name name, Runnable asking) throws TemplateError {
        RosterException failure = client.watch().status().failure();
        if (failure != null && !(failure instanceof RosterRejectedException)) {
            return;
        }
        try {
            asking.run();
        } catch (RosterRejectedException e) {
            throw new TemplateError("the server rejects the " + name + ": " + e.getMessage());
        } catch (RosterException _) {
            // No server is reachable. The stream waits for one, and its status gives the reason.
        }
    }

    @Override
    public Optional<KeyEntry> key(KeyTree tree, @Nullable String namespace, String key) throws TemplateError {
        Name name = name(tree.function, namespace, key);
        return keys(name, new KeyTarget(name.namespace(), key, null, tree.label)).stream().findFirst();
    }

    @Override
    public List<KeyEntry> keys(KeyTree tree, @Nullable String namespace, String prefix) throws TemplateError {
        Name name = name(tree.function + "s below", namespace, prefix);
        return keys(name, new KeyTarget(name.namespace(), null, prefix, tree.label));
    }

    private List<KeyEntry> keys(Name name, KeyTarget target) throws TemplateError {
        List<KeyEntry> read = keysRead.get(name);
        if (read != null) {
            return read;
        }
        if (keysRead.size() == MAX_KEY_WATCHES) {
            throw new TemplateError("a template reads at most " + MAX_KEY_WATCHES
                    + " keys and prefixes. Read keys with a common prefix together, with keys(…)");
        }
        keysRead.put(name, List.of());
        if (keys.size() >= 2 * MAX_KEY_WATCHES) {
            dropUnread(keys, keysRead.keySet(), FollowedKeys::close);
        }
        Optional<List<KeyEntry>> told = keys.computeIfAbsent(name,
                _ -> new FollowedKeys(listener -> in(name).keys().watchTarget(target, null, listener),
                        changes::changed))
                .current();
        told.ifPresentOrElse(entries -> keysRead.put(name, entries), () -> untold.add(name.toString()));
        if (target.tree() == null && told.filter(List::isEmpty).isPresent()) {
            warnOfOtherTree(name, target.key() == null);
        }
        return told.orElse(List.of());
    }

    private void warnOfOtherTree(Name name, boolean prefix) {
        elsewhere.computeIfAbsent(name,
                _ -> Stream.of(KeyTree.CONSUL, KeyTree.ETCD_V2).filter(tree -> has(tree, name, prefix)).findFirst())
                .ifPresent(tree -> warnings.add("only the tree " + tree.label + " has the " + name + ". Use "
                        + tree.function + (prefix ? "s" : "") + "(…)"));
    }

    private boolean has(KeyTree tree, Name name, boolean prefix) {
        String key = tree.normalize(name.name());
        try {
            ApiCall first = ApiCall.get("/namespaces/{namespace}/keys", name.namespace()).query("tree", tree.label)
                    .query("prefix", key).query("limit", 1).query("valueBytes", 0);
            return in(name).api().ask(first, KeyListing.class).items().stream()
                    .anyMatch(entry -> prefix || entry.key().equals(key));
        } catch (RosterException _) {
            // Only a hint depends on it.
            return false;
        }
    }

    private Name name(String kind, @Nullable String namespace, String name) {
        return new Name(kind, Objects.requireNonNullElse(namespace, client.namespace()), name);
    }

    private RosterClient in(Name name) {
        return client.inNamespace(name.namespace()).retryingFor(Duration.ZERO);
    }

    @Override
    public void close() {
        dropUnread(keys, Set.of(), FollowedKeys::close);
        dropUnread(configs, Set.of(), Watched::close);
        dropUnread(services, Set.of(), Watched::close);
    }
}
