package dev.roster.system.docs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The API's operations, from the OpenAPI document, under their first tag. */
final class OperationTables {
    /** {@code DescriptionTest} compares these phrases with the handlers. */
    private static final Pattern ROLE = Pattern.compile("Role\\s+(\\w+)|Any\\s+role");

    private OperationTables() {}

    static String all() {
        Object yaml = new Yaml().load(
                ProjectFiles
                        .read(ProjectFiles.ROOT.resolve("registry-server/edges/http/src/main/resources/openapi.yaml")));
        JsonNode document = JsonMapper.shared().valueToTree(yaml);
        Map<String, List<String>> rows = new LinkedHashMap<>();
        document.path("paths").forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
            if (operation.has("operationId")) {
                String tag = operation.path("tags").path(0).stringValue("other");
                String heading = "## " + tag.substring(0, 1).toUpperCase(Locale.ROOT) + tag.substring(1);
                rows.computeIfAbsent(heading, _ -> new ArrayList<>()).add(row(method, path, operation));
            }
        }));
        return Markdown.sections(rows, "Request", "Purpose", "Role");
    }

    private static String row(String method, String path, JsonNode operation) {
        String shortPath = path.replace("/api/v1/namespaces/{namespace}/", "…/").replace("/api/v1", "");
        String role = ROLE.matcher(operation.path("description").stringValue("")).results().findFirst()
                .map(found -> Objects.requireNonNullElse(found.group(1), "any")).orElse("");
        return Markdown.row(Markdown.code(method.toUpperCase(Locale.ROOT) + " " + shortPath),
                operation.path("summary").asString(), role);
    }
}
