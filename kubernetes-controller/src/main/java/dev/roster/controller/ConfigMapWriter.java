package dev.roster.controller;

import dev.roster.api.config.ConfigItem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

    /** What each ConfigMap was last compared with. Contents are read again only after a change on either side. */
    private final Map<String, Compared> compared = new ConcurrentHashMap<>();

    private record Compared(Optional<ItemVersions.Version> item, Optional<String> resourceVersion) {}

    ConfigMapWriter(SyncContext context, String namespace, List<String> patterns, DeliveredFiles files) {
        this.context = context;
        this.ownership = context.ownership();
        this.namespace = namespace;
        this.patterns = patterns;
        this.files = files;
        owned = context.cache(ConfigMap.class, namespace, Ownership.LABEL + "=" + ownership.cluster(), map -> map);
        queue = context.contentQueue("ConfigMap in " + namespace + " for ", this::reconcile);
    }

    void start() {
        owned.whenLoaded(() -> {
            files.setMissingConfigMaps(name -> owned.find(name).isEmpty());
            owned.onChange(map -> {
                ownership.source(map).ifPresent(queue::recheck);
                files.changed();
            });
            patterns.stream().filter(pattern -> !pattern.endsWith("*")).forEach(queue::recheck);
            context.items().subscribe(patterns, this::itemChanged);
        });
    }

    /** A new leader compares every content. ConfigMaps that are known to be outdated go first. */
    private void itemChanged(String name) {
        if (cached(name).map(metadata -> metadata.getAnnotations().get(DeliveredFiles.VERSION))
                .equals(context.items().find(name).map(version -> Long.toString(version.number())))) {
            queue.recheck(name);
        } else {
            queue.add(name);
        }
    }

    private Optional<ObjectMeta> cached(String name) {
        return owned.find(Names.inKubernetes(name)).map(ConfigMap::getMetadata);
    }

    private void reconcile(String name) {
        if (new Compared(context.items().find(name), cached(name).map(ObjectMeta::getResourceVersion))
                .equals(compared.get(name))) {
            return;
        }
        compared.remove(name);
        Optional<ConfigItem> item = Names.matches(patterns, name)
                ? RosterReads.item(context.roster(), name, "masked")
                : Optional.empty();
        ConfigMap current = context.kubernetes().configMaps().inNamespace(namespace).withName(Names.inKubernetes(name))
                .get();
        if (item.isPresent()) {
            ConfigMap written = write(item.get(), current);
            files.put(written, name);
            compared.put(name, new Compared(item.map(ItemVersions.Version::of),
                    Optional.of(written.getMetadata().getResourceVersion())));
            return;
        }
        if (current != null && ownership.owns(current, name)) {
            if (Names.matches(patterns, name)) {
                RosterReads.requireDeleted(context.roster(), name);
            }
            context.delete(current);
        }
        files.removeConfigMap(name);
        if (patterns.contains(name)) {
            throw new SyncException("the item does not exist");
        }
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
