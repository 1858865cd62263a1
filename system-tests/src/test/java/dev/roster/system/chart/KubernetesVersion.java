package dev.roster.system.chart;

import static java.util.Map.entry;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The oldest and the newest Kubernetes that the chart supports, with the schemas that their API servers publish. {@link ApiServersIT} makes
 * the files of those, and compares them.
 */
enum KubernetesVersion {
    OLDEST("1.25"), NEWEST("1.34");

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String DEFINITIONS = "#/definitions/";

    /** By {@code apiVersion} and kind. */
    private static final Map<String, String> KINDS = Map.ofEntries(entry("apps/v1 StatefulSet", "apps.v1.StatefulSet"),
            entry("apps/v1 Deployment", "apps.v1.Deployment"),
            entry("autoscaling/v2 HorizontalPodAutoscaler", "autoscaling.v2.HorizontalPodAutoscaler"),
            entry("rbac.authorization.k8s.io/v1 Role", "rbac.v1.Role"),
            entry("rbac.authorization.k8s.io/v1 RoleBinding", "rbac.v1.RoleBinding"),
            entry("v1 Service", "core.v1.Service"), entry("v1 Secret", "core.v1.Secret"),
            entry("v1 ServiceAccount", "core.v1.ServiceAccount"), entry("v1 ConfigMap", "core.v1.ConfigMap"),
            entry("v1 Pod", "core.v1.Pod"), entry("batch/v1 Job", "batch.v1.Job"),
            entry("batch/v1 CronJob", "batch.v1.CronJob"),
            entry("networking.k8s.io/v1 NetworkPolicy", "networking.v1.NetworkPolicy"),
            entry("policy/v1 PodDisruptionBudget", "policy.v1.PodDisruptionBudget"),
            entry("networking.k8s.io/v1 Ingress", "networking.v1.Ingress"));

    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();

    final String number;

    KubernetesVersion(String number) {
        this.number = number;
    }

    /** Tells whether an object is of Kubernetes itself, and not of an operator. */
    static boolean isBuiltIn(Manifest manifest) {
        return !List.of("cert-manager.io/v1", "monitoring.coreos.com/v1", "gateway.networking.k8s.io/v1")
                .contains(manifest.text("apiVersion"));
    }

    Path schemaFile() {
        return Path.of("src", "test", "resources", "chart", "kubernetes-" + number + ".json");
    }

    /** Returns what is wrong with an object: unknown fields, missing ones, and values of another type. */
    List<String> violations(Manifest manifest) {
        String kind = manifest.text("apiVersion") + " " + manifest.kind();
        if (!KINDS.containsKey(kind)) {
            return List.of("no schema for " + kind);
        }
        return SCHEMAS.computeIfAbsent(number + kind, _ -> schemaOf(KINDS.get(kind)))
                .validate(JSON.<JsonNode>valueToTree(manifest.content())).stream().map(String::valueOf).toList();
    }

    private Schema schemaOf(String definition) {
        try {
            ObjectNode schema = (ObjectNode) JSON.readTree(Files.readString(schemaFile()));
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(schema.put("$ref", DEFINITIONS + "io.k8s.api." + definition));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the content of the file: what the chart's kinds need of {@code /openapi/v2}, without prose, and closed to unknown fields. */
    static String schemasOf(JsonNode openApi) {
        Map<String, JsonNode> needed = new TreeMap<>();
        KINDS.values().forEach(kind -> collect("io.k8s.api." + kind, openApi.get("definitions"), needed));
        return needed.entrySet().stream().map(entry -> "\"" + entry.getKey() + "\":" + entry.getValue())
                .collect(Collectors.joining(",\n", "{\"definitions\":{\n", "\n}}\n"));
    }

    private static void collect(String name, JsonNode all, Map<String, JsonNode> into) {
        if (!into.containsKey(name)) {
            ObjectNode schema = strict(all.get(name));
            // OpenAPI 2 can't say that either type will do.
            if (name.endsWith(".IntOrString") || name.endsWith(".Quantity")) {
                schema.putArray("type").add("string").add(name.endsWith(".Quantity") ? "number" : "integer");
            }
            into.put(name, schema);
            schema.findValuesAsString("$ref").forEach(used -> collect(used.substring(DEFINITIONS.length()), all, into));
        }
    }

    private static ObjectNode strict(JsonNode published) {
        ObjectNode schema = JSON.createObjectNode();
        published.properties().forEach(keyword -> {
            switch (keyword.getKey()) {
                case "$ref", "type", "required", "enum" -> schema.set(keyword.getKey(), keyword.getValue());
                case "items", "additionalProperties" -> schema.set(keyword.getKey(), strict(keyword.getValue()));
                case "properties" -> {
                    ObjectNode fields = schema.putObject("properties");
                    keyword.getValue().properties()
                            .forEach(field -> fields.set(field.getKey(), strict(field.getValue())));
                    schema.put("additionalProperties", false);
                }
                default -> {
                }
            }
        });
        return schema;
    }
}
