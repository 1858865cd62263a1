package dev.roster.controller;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The item versions in the ConfigMaps and Secrets of one namespace. */
final class DeliveredFiles {
    /** The version that last changed an object's content. */
    static final String VERSION = "roster.dev/version";

    /** Version 0 is that of a Secret that is still empty. */
    record Delivery(String item, long version) {}

    private final Map<String, Delivery> byReference = new ConcurrentHashMap<>();
    private volatile Runnable listener = () -> {};

    static String fileName(ConfigItem item) {
        return item.name().contains(".") || item.format() == ConfigFormat.TEXT
                ? item.name()
                : item.name() + "." + item.format().name().toLowerCase(Locale.ROOT);
    }

    void onChange(Runnable newListener) {
        listener = newListener;
    }

    void put(HasMetadata object, String item) {
        String version = object.getMetadata().getAnnotations().getOrDefault(VERSION, "");
        var delivery = new Delivery(item, version.matches("\\d{1,18}") ? Long.parseLong(version) : 0);
        if (!delivery.equals(byReference.put(reference(object), delivery))) {
            listener.run();
        }
    }

    void remove(HasMetadata object) {
        byReference.remove(reference(object));
    }

    /** Looks up a reference such as {@code ConfigMap/nginx-conf}. */
    Optional<Delivery> find(String reference) {
        return Optional.ofNullable(byReference.get(reference));
    }

    private static String reference(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getName();
    }

    /** Returns the ConfigMaps and Secrets that a pod mounts or takes variables from. */
    static Set<String> references(PodSpec pod) {
        Set<String> references = new TreeSet<>();
        JsonNode spec = JsonMapper.shared().valueToTree(pod);
        Map.of("ConfigMap/", "configMap", "Secret/", "secret").forEach((kind, field) -> Stream
                .of(field, field + "Ref", field + "KeyRef").flatMap(name -> spec.findValues(name).stream())
                .forEach(source -> references
                        .add(kind + source.path(source.has("secretName") ? "secretName" : "name").asString(""))));
        return references;
    }
}
