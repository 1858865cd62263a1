package dev.roster.controller;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The item versions in the ConfigMaps and Secrets of one namespace. */
final class DeliveredFiles {
    /** The version that last changed an object's content. */
    static final String VERSION = "roster.dev/version";

    /** Identifies the publication that last changed a Secret. A digest of its content would let readers guess that. */
    static final String PUBLICATION = "roster.dev/publication";
    private static final String CONFIG_MAP = "ConfigMap/";

    /**
     * @param version 0 for a Secret that is still empty
     * @param digest changes only with the content
     */
    record Delivery(String item, long version, String digest) {}

    private final Map<String, Delivery> byReference = new ConcurrentHashMap<>();
    private volatile Predicate<String> missingConfigMaps = _ -> false;
    private volatile Runnable listener = () -> {};

    static String fileName(ConfigItem item) {
        return item.name().contains(".") || item.format() == ConfigFormat.TEXT
                ? item.name()
                : item.name() + "." + item.format().name().toLowerCase(Locale.ROOT);
    }

    void onChange(Runnable newListener) {
        listener = newListener;
    }

    void changed() {
        listener.run();
    }

    /** Sets the test for names that the controller has no ConfigMap of, once that is known. */
    void setMissingConfigMaps(Predicate<String> test) {
        missingConfigMaps = test;
        changed();
    }

    void put(HasMetadata object, String item) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        String version = annotations.getOrDefault(VERSION, "");
        var delivery = new Delivery(item, version.matches("\\d{1,18}") ? Long.parseLong(version) : 0,
                object instanceof ConfigMap map
                        ? Names.digest(map.getData().toString())
                        : annotations.getOrDefault(PUBLICATION, version));
        if (!delivery.equals(byReference.put(object.getKind() + "/" + object.getMetadata().getName(), delivery))) {
            changed();
        }
    }

    void removeConfigMap(String item) {
        byReference.computeIfPresent(CONFIG_MAP + Names.inKubernetes(item),
                (_, delivery) -> delivery.item().equals(item) ? null : delivery);
        changed();
    }

    /** Looks up a reference such as {@code ConfigMap/nginx-conf}. */
    Optional<Delivery> find(String reference) {
        return Optional.ofNullable(byReference.get(reference));
    }

    /** Whether the reference is to a ConfigMap that the controller is known not to have written. */
    boolean isMissing(String reference) {
        return reference.startsWith(CONFIG_MAP) && !byReference.containsKey(reference)
                && missingConfigMaps.test(reference.substring(CONFIG_MAP.length()));
    }

    /** Returns the ConfigMaps and Secrets that a pod mounts or takes variables from, and whether each is optional. */
    static Map<String, Boolean> references(PodSpec pod) {
        Map<String, Boolean> references = new TreeMap<>();
        JsonNode spec = JsonMapper.shared().valueToTree(pod);
        Map.of(CONFIG_MAP, "configMap", "Secret/", "secret").forEach((kind, field) -> Stream
                .of(field, field + "Ref", field + "KeyRef").flatMap(name -> spec.findValues(name).stream())
                .forEach(source -> references.merge(
                        kind + source.path(source.has("secretName") ? "secretName" : "name").asString(""),
                        source.path("optional").asBoolean(false), Boolean::logicalAnd)));
        return references;
    }
}
