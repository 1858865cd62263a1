package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code docs/reference/properties.md} says of every property what the code says. With the system property
 * {@code roster.docs.write} the test writes the tables instead of comparing them.
 */
class PropertiesReferenceTest {

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path REFERENCE = PROJECT.resolve("docs/reference/properties.md");
    private static final String METADATA = "target/classes/META-INF/spring-configuration-metadata.json";

    @ParameterizedTest
    @ValueSource(strings = {"registry-server", "admin-ui", "registry-client-starter"})
    void saysOfEveryPropertyWhatTheCodeSays(String module) throws IOException {
        var table = table(module);
        var document = Files.readString(REFERENCE);
        var section = Pattern.compile("(?s)(<!-- properties of " + module + " -->\n).*?(<!-- end -->)");

        assertThat(document).containsPattern(section);
        var updated = section.matcher(document).replaceFirst("$1" + Matcher.quoteReplacement(table) + "$2");
        if (Boolean.getBoolean("roster.docs.write")) {
            Files.writeString(REFERENCE, updated);
        }

        assertThat(Files.readString(REFERENCE))
                .as("%s; -Droster.docs.write=true updates it", PROJECT.relativize(REFERENCE)).isEqualTo(updated);
    }

    /** Lists the properties of a module and of the modules directly below it. */
    private static String table(String module) throws IOException {
        var rows = new TreeSet<String>();
        try (var folders = Files.walk(PROJECT.resolve(module), 1)) {
            for (var metadata : folders.map(folder -> folder.resolve(METADATA)).filter(Files::exists).toList()) {
                JsonMapper.shared().readTree(Files.readString(metadata)).path("properties")
                        .forEach(property -> rows.add(row(property)));
            }
        }
        return "| Property | Type | Default | Effect |\n| --- | --- | --- | --- |\n" + String.join("", rows);
    }

    private static String row(JsonNode property) {
        var value = property.path("defaultValue");
        var type = property.path("type").stringValue("").replaceAll("[a-z]+(\\.[a-z]+)*\\.([A-Z])", "$2");
        return "| `%s` | `%s` | %s | %s |\n".formatted(property.path("name").stringValue(""), type.replace(",", ", "),
                value.isMissingNode() ? "" : "`" + value.asString() + "`",
                property.path("description").stringValue("").replaceAll("\\{@code ([^}]*)}", "`$1`"));
    }
}
