package dev.roster.system.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Properties, from the metadata that Spring Boot's annotation processor writes. */
final class PropertyTables {
    private static final String METADATA = "target/classes/META-INF/spring-configuration-metadata.json";

    private PropertyTables() {}

    /** Lists the properties of a module and of the modules in its groups, by prefix. */
    static String of(String module) throws IOException {
        Map<String, JsonNode> properties = new TreeMap<>();
        try (Stream<Path> folders = Files.walk(ProjectFiles.ROOT.resolve(module), 2)) {
            folders.sorted().map(folder -> folder.resolve(METADATA)).filter(Files::exists)
                    .flatMap(file -> JsonMapper.shared().readTree(file).path("properties").valueStream())
                    .forEach(property -> properties.put(property.path("name").asString(), property));
        }
        Map<String, List<String>> rows = new TreeMap<>();
        properties.forEach((name, property) -> rows
                .computeIfAbsent("### " + prefix(name), _ -> new ArrayList<>()).add(row(name, property)));
        return Markdown.sections(rows, "Property", "Type", "Default", "Effect");
    }

    private static String prefix(String name) {
        String[] parts = name.split("\\.", 3);
        return parts.length == 3 ? parts[0] + "." + parts[1] : parts[0];
    }

    private static String row(String name, JsonNode property) {
        JsonNode value = property.path("defaultValue");
        String type = property.path("type").stringValue("").replaceAll("[a-z]+(\\.[a-z]+)*\\.([A-Z])", "$2");
        return Markdown.row(Markdown.code(name), Markdown.code(type.replace(",", ", ")),
                value.isMissingNode() ? "" : Markdown.code(value.isArray() ? value.toString() : value.asString()),
                Markdown.ofJavadoc(property.path("description").stringValue("")));
    }
}
