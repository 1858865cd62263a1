package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.federation.Topology;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class FederationPropertiesTest {
    private final Map<String, String> settings = new HashMap<>(Map.of("f.name", "east", "f.follows[0].name", "west",
            "f.follows[0].urls", "https://a.example.org:7400,http://127.0.0.1:7400", "f.follows[0].token-file",
            "west.token",
            "f.follows[0].configs", "staging:shop,tools"));

    private FederationProperties bind() {
        return new Binder(new MapConfigurationPropertySource(settings)).bindOrCreate("f", FederationProperties.class);
    }

    @Test
    void namesANamespaceHereForEachOneThere() {
        Topology.Source west = bind().topology().follows().getFirst();

        assertThat(west.configs()).hasToString("{staging=shop, tools=tools}");
        assertThat(west.services()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name                  | ''                          | name is empty, expected the name of a data center
            follows[0].name       | east                        | follows[0].name is east, expected each data center once
            follows[0].urls       | http://a.example.org        | follows[0].urls is http://a.example.org, expected https
            follows[0].urls       | a.example.org               | follows[0].urls is a.example.org, expected addresses such as
            follows[0].urls       | https://u:pw@a.example.org  | follows[0].urls is an address with a user, expected
            follows[0].token-file | ''                          | follows[0].token-file is empty
            follows[0].configs    | ''                          | follows[0].services is empty, expected a namespace in
            follows[0].configs    | a:shop,b:shop               | follows[0].configs is b:shop, expected each namespace once
            follows[0].services   | Shop                        | follows[0].services is Shop, expected a namespace
            follows[0].max-size   | 1KB                         | follows[0].max-size is 1024B, expected 1 MB or more
            followers.north       | ''                          | followers.north is empty
            broken-after          | 30                          | broken-after is PT0.03S, expected 4 seconds to 1 hour
            broken-after          | 1s                          | broken-after is PT1S, expected 4 seconds to 1 hour
            """)
    void refusesByName(String name, String value, String message) {
        settings.put("f." + name, value);

        assertThatThrownBy(this::bind).rootCause().hasMessageStartingWith("roster.federation." + message);
    }
}
