package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Servers and consoles start with the configuration that was written for any release. {@code ReleasedApiTest} does the same
 * for the starter.
 */
class ReleasedPropertiesTest {

    private static final String METADATA = "target/classes/META-INF/spring-configuration-metadata.json";

    @ParameterizedTest
    @CsvSource({"registry-server, d517db3", "admin-ui, d517db3", "registry-server, ad65d1c", "admin-ui, ad65d1c",
            "registry-server, c92b3094", "admin-ui, c92b3094"})
    void areAllKnown(String module, String release) throws IOException {
        SortedSet<String> missing = new TreeSet<>();
        Files.readAllLines(Path.of("src/test/resources/dev/roster/system/released", module + ".properties-" + release))
                .forEach(line -> missing.add(withoutOurPackages(line)));
        assertThat(missing).isNotEmpty();

        missing.removeAll(properties(Path.of("..", module)));

        assertThat(missing).as("properties of %s that %s has", module, release).isEmpty();
    }

    /** Returns each property of a module and of the modules directly below it, with its type. Defaults may change. */
    private static SortedSet<String> properties(Path module) throws IOException {
        SortedSet<String> properties = new TreeSet<>();
        try (Stream<Path> folders = Files.walk(module, 1)) {
            for (Path metadata : folders.map(folder -> folder.resolve(METADATA)).filter(Files::exists).toList()) {
                for (JsonNode property : JsonMapper.shared().readTree(Files.readString(metadata)).path("properties")) {
                    properties.add(withoutOurPackages(
                            property.path("name").asString() + " " + property.path("type").asString()));
                }
            }
        }
        return properties;
    }

    /** Who writes a file of settings sees no package of the server. */
    private static String withoutOurPackages(String property) {
        return property.replaceAll("\\bdev\\.roster\\.([a-z]+\\.)+", "");
    }
}
