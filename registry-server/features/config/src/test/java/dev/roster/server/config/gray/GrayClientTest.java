package dev.roster.server.config.gray;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrayClientTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            127.0.0.1:8082, billing:vm:8082, true
            127.0.0.1:8082, 127.0.0.1:8082,  true
            127.0.0.1:8082, 127.0.0.1:8083,  false
            127.0.0.1:8082, 8082,            false
            billing:blue,   blue,            true
            orders:blue,    blue,            false
            ,               127.0.0.1:8082,  false
            """)
    void isSelectedByItsOwnIdAndByItsIdInTheRegistry(String subscriber, String named, boolean selected) {
        GrayClient client = new GrayClient("billing:vm:8082", null, Map.of("application", "billing"))
                .withSubscriber(subscriber);
        GrayStep step = new GrayStep(Set.of(named), List.of(), Map.of(), null, Duration.ofMinutes(1));

        assertThat(step.adds(client, "salt")).isEqualTo(selected);
    }
}
