package dev.roster.server.render;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOrigin;
import dev.roster.internal.EnvironmentNames;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import freemarker.template.TemplateBooleanModel;
import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import freemarker.template.TemplateScalarModel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The functions available to templates. They return maps, lists and strings in a deterministic order. */
final class TemplateFunctions {

    /** The share of the instance with the highest weight; a valid weight for nginx and HAProxy. */
    private static final int FULL_SHARE = 100;

    /** What replaces a secret for a caller without the right to read it. */
    private static final String MASKED = "{cipher}***";

    private final Inputs inputs;
    private final GuardedOutput output;
    private final Set<Instance> given = new LinkedHashSet<>();
    private final Map<String, String> namesByVariable = new HashMap<>();

    @FunctionalInterface
    private interface Lookup {
        @Nullable
        Object find(@Nullable String namespace, String name) throws TemplateError;
    }

    TemplateFunctions(Inputs inputs, GuardedOutput output) {
        this.inputs = inputs;
        this.output = output;
    }

    Map<String, TemplateMethodModelEx> byName() {
        Map<String, TemplateMethodModelEx> all = new HashMap<>();
        add(all, "service", (namespace, name) -> instances(inputs.callable(namespace, name)));
        add(all, "instances", (namespace, name) -> instances(inputs.instances(namespace, name)));
        add(all, "config",
                (namespace, name) -> inputs.config(namespace, name).map(TemplateFunctions::item).orElse(null));
        add(all, "properties", this::properties);
        for (KeyTree tree : KeyTree.values()) {
            add(all, tree.function, (namespace, key) -> {
                Optional<KeyEntry> entry = inputs.key(tree, namespace, tree.normalize(key));
                return entry.isPresent() ? text(entry.get()) : null;
            });
            add(all, tree.function + "s", (namespace, prefix) -> keys(tree, namespace, tree.normalize(prefix)));
        }
        all.put("quote", arguments -> output.quote(only("quote", arguments)));
        all.put("envName", arguments -> envName(only("envName", arguments)));
        return all;
    }

    private static void add(Map<String, TemplateMethodModelEx> all, String function, Lookup lookup) {
        all.put(function, arguments -> {
            if (Thread.currentThread().isInterrupted()) {
                // An abandoned run: the inputs belong to the file's own thread again.
                throw new TemplateError("the template was stopped");
            }
            if (arguments.isEmpty() || arguments.size() > 2) {
                throw new TemplateError(function + " takes a name, and a namespace if it is another one");
            }
            return lookup.find(arguments.size() == 2 ? argument(function, arguments.get(1)) : null,
                    argument(function, arguments.getFirst()));
        });
    }

    private static String only(String function, List<?> arguments) throws TemplateModelException {
        if (arguments.size() != 1) {
            throw new TemplateError(function + " takes one value");
        }
        return argument(function, arguments.getFirst());
    }

    private static String argument(String function, @Nullable Object argument) throws TemplateModelException {
        return switch (argument) {
            case TemplateScalarModel text -> text.getAsString();
            case TemplateNumberModel number -> number.getAsNumber().toString();
            case TemplateBooleanModel truth -> String.valueOf(truth.getAsBoolean());
            case null -> throw new TemplateError("the argument of " + function
                    + " is missing. Create it, correct its name, or give a default after an exclamation mark");
            default -> throw new TemplateError(function + " takes a string, a number or a boolean");
        };
    }

    /** Returns an instance given to the template that has this value, so that the error can name its source. */
    Optional<Instance> ownerOf(String value) {
        return given.stream().filter(instance -> instance.metadata().containsValue(value)
                || instance.metadata().containsKey(value) || allTags(instance).contains(value)
                || Arrays.asList(instance.id(), instance.zone(), instance.cluster(), instance.version())
                        .contains(value))
                .findFirst();
    }

    private List<Map<String, Object>> instances(List<Instance> instances) {
        given.addAll(instances);
        double heaviest = instances.stream().mapToDouble(Instance::weight).max().orElse(0);
        return instances.stream().map(instance -> instance(instance, heaviest)).toList();
    }

    private static Map<String, Object> instance(Instance instance, double heaviest) {
        Map<String, Object> fields = new LinkedHashMap<>();
        String host = instance.host();
        fields.put("id", instance.id());
        fields.put("host", host);
        fields.put("port", instance.port());
        fields.put("address", (host.contains(":") ? "[" + host + "]" : host) + ":" + instance.port());
        fields.put("secure", instance.secure());
        fields.put("ports", new TreeMap<>(instance.ports()));
        fields.put("status", instance.status().name().toLowerCase(Locale.ROOT));
        fields.put("healthy", instance.status().isHealthy());
        fields.put("weight", instance.weight());
        fields.put("share",
                heaviest == 0 ? FULL_SHARE : Math.max(1, Math.round(FULL_SHARE * instance.weight() / heaviest)));
        Optional.ofNullable(instance.zone()).ifPresent(zone -> fields.put("zone", zone));
        Optional.ofNullable(instance.cluster()).ifPresent(cluster -> fields.put("cluster", cluster));
        Optional.ofNullable(instance.version()).ifPresent(version -> fields.put("version", version));
        fields.put("tags", instance.tags());
        fields.put("allTags", allTags(instance));
        fields.put("metadata", new TreeMap<>(instance.metadata()));
        return fields;
    }

    private static List<String> allTags(Instance instance) {
        InstanceOrigin origin = instance.origin();
        return origin == null ? instance.tags() : origin.tags();
    }

    private static Map<String, Object> item(ConfigItem item) {
        return new TreeMap<>(Map.of("content", unlessMasked(item.content()), "version", item.version(), "format",
                item.format().name().toLowerCase(Locale.ROOT)));
    }

    private @Nullable Map<String, Object> properties(@Nullable String namespace, String name) throws TemplateError {
        ConfigItem item = inputs.config(namespace, name).orElse(null);
        if (item == null) {
            return null;
        }
        DocumentFormat format = DocumentFormat.valueOf(item.format().name());
        DocumentProperties read = DocumentProperties.read(format, item.content());
        if (format == DocumentFormat.XML || format == DocumentFormat.TEXT || !read.complete()) {
            throw new TemplateError("the item '" + name + "' is XML or plain text, or has too many properties."
                    + " Read it as config(…).content");
        }
        Map<String, Object> properties = new LinkedHashMap<>();
        // Later documents are for profiles, of which a file has none.
        read.properties().stream().filter(property -> property.document() == 0)
                .forEach(property -> properties.put(property.path(), unlessMasked(property.value())));
        return properties;
    }

    private Map<String, String> keys(KeyTree tree, @Nullable String namespace, String prefix) throws TemplateError {
        Map<String, String> values = new LinkedHashMap<>();
        for (KeyEntry entry : inputs.keys(tree, namespace, prefix)) {
            if (!tree.isDirectory(entry)) {
                values.put(entry.key().startsWith(prefix) ? entry.key().substring(prefix.length()) : entry.key(),
                        text(entry));
            }
        }
        return values;
    }

    /** Returns the text or, if it is masked, a value that fails on use; a transformation could hide the mask. */
    private static Object unlessMasked(String text) {
        TemplateScalarModel masked = () -> {
            throw new TemplateError("a secret is masked. Use a token that may read the secrets of its namespace");
        };
        return text.contains(MASKED) ? masked : text;
    }

    private static String text(KeyEntry entry) throws TemplateError {
        String value = entry.value();
        if (value == null) {
            throw new TemplateError("the value of the key '" + entry.key() + "' is not text");
        }
        return value;
    }

    private String envName(String name) throws TemplateError {
        String variable = EnvironmentNames.of(name);
        String other = namesByVariable.putIfAbsent(variable, name);
        if (other != null && !other.equals(name)) {
            throw new TemplateError(
                    "envName gives %.100s for both '%.100s' and '%.100s'. Rename or leave out one of them"
                            .formatted(variable, other, name).replaceAll("\\p{Cntrl}", " "));
        }
        return variable;
    }
}
