package dev.roster.server.registry.name;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostNameTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "255.255.255.255", "010.0.099.1", "::1", "1.2.3.a", "1.2.3.4.example"})
    void accepts(String host) {
        assertThat(HostName.isValid(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"256.0.0.1", "1.2.3.256", "1.2.3", "1.2.3.", "1.2.3.4.", "1.2.3.4.5", "1..2.3", ".1.2.3",
            "0001.2.3.4", "1.2.3.-4", "1.2.3.4:80"})
    void rejects(String host) {
        assertThat(HostName.isValid(host)).isFalse();
    }
}
