package dev.roster.controller;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigSummary;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps a ConfigMap in one Kubernetes namespace for each chosen item that has no secrets. */
final class ConfigMapWriter {
    private static final String MASK = "{cipher}***";

    private final SyncContext context;
    private final Ownership ownership;
    private final String namespace;
    private final List<String> patterns;
    private final DeliveredFiles files;
    private final ResourceCache<ConfigMap> owned;
    private final WorkQueue queue;
    private final RosterWatches watches;

    ConfigMapWriter(SyncContext context, String namespace, List<String> patterns, DeliveredFiles files) {
        this.context = context;
        this.ownership = context.ownership();
        this.namespace = namespace;
        this.patterns = patterns;
        this.files = files;
        owned = context.cache("ConfigMaps", namespace,
                context.kubernetes().configMaps().inNamespace(namespace).withLabel(Ownership.LABEL,
                        ownership.cluster()));
        queue = context.queue("ConfigMap in " + namespace + " for ", this::reconcile);
        watches = context.watches(queue, (stream, name) -> stream.config(name, _ -> queue.add(name)));
    }

    void start() {
        owned.onChange(map -> ownership.source(map).ifPresent(queue::recheck));
        context.every(SyncContext.POLL, "List of items for " + namespace, () -> Names
                .expand(patterns,
                        prefix -> RosterReads.all(prefix, context.roster().configs()::list).map(ConfigSummary::name))
                .stream().filter(name -> !watches.contains(name)).forEach(queue::add));
    }

    private void reconcile(String name) {
        Optional<ConfigItem> item = Names.matches(patterns, name)
                ? RosterReads.item(context.roster(), name, "masked")
                : Optional.empty();
        ConfigMap current = context.kubernetes().configMaps().inNamespace(namespace).withName(Names.inKubernetes(name))
                .get();
        if (item.isPresent()) {
            watches.add(name);
            files.put(write(item.get(), current), name);
            return;
        }
        if (current != null && ownership.owns(current, name)) {
            if (Names.matches(patterns, name)) {
                RosterReads.requireDeleted(context.roster(), name);
            }
            context.delete(current);
            files.remove(current);
        }
        if (patterns.contains(name)) {
            watches.add(name);
            throw new SyncException("the item does not exist");
        }
        watches.remove(name);
    }

    private ConfigMap write(ConfigItem item, @Nullable ConfigMap current) {
        if (item.content().contains(MASK)) {
            throw new SyncException(
                    "version " + item.version() + " contains secrets; list the item under secrets.items instead");
        }
        Map<String, String> data = Map.of(DeliveredFiles.fileName(item), item.content());
        if (current != null) {
            ownership.require(current, item.name());
            if (data.equals(current.getData())) {
                return current;
            }
        }
        ObjectMeta metadata = current == null
                ? ownership.mark(namespace, Names.inKubernetes(item.name()), item.name())
                : current.getMetadata();
        var resource = context.kubernetes().resource(new ConfigMapBuilder().withNewMetadataLike(metadata)
                .addToAnnotations(DeliveredFiles.VERSION, Long.toString(item.version())).endMetadata().withData(data)
                .build());
        return current == null ? resource.create() : resource.update();
    }
}
