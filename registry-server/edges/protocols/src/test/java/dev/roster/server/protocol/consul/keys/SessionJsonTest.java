package dev.roster.server.protocol.consul.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.protocol.consul.Fields;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionJsonTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            {},            PT0S, PT0S
            {},            PT1H, PT1H
            {"TTL":""},    PT1H, PT1H
            {"TTL":"0s"},  PT1H, PT1H
            {"TTL":"10s"}, PT1H, PT20S
            {"TTL":"24h"}, PT1H, PT48H
            """)
    void theSessionTimeoutHoldsOnlyWithoutATtl(String body, Duration setting, Duration timeout) {
        assertThat(SessionJson.timeout(Fields.parse(body.getBytes(UTF_8)), setting)).isEqualTo(timeout);
    }
}
