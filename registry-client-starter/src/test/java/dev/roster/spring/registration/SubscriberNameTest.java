package dev.roster.spring.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class SubscriberNameTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            server.shutdown,                    graceful,    127.0.0.1:8080
            server.port,                        8082,        127.0.0.1:8082
            roster.discovery.port,              9000,        127.0.0.1:9000
            roster.discovery.host,              localhost,   localhost:8080
            roster.discovery.instance-id,       blue,        orders:blue
            roster.discovery.instance-id,       orders-1,    orders-1
            server.port,                        0,
            server.port,                        ${imported},
            roster.discovery.register,          false,
            roster.discovery.network-interface, lo,
            spring.main.web-application-type,   NONE,
            """)
    void predictsTheNameOnlyWhereThePropertiesTellIt(String property, String value, String name) {
        MockEnvironment environment = new MockEnvironment().withProperty("server.address", "127.0.0.1")
                .withProperty(property, value);

        assertThat(SubscriberName.predict(Binder.get(environment), "orders")).isEqualTo(Optional.ofNullable(name));
    }
}
