package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.protocol.OpenStreams;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Connections;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mock.env.MockEnvironment;

class ProtocolPortsTest {

    @ParameterizedTest
    @CsvSource({"127.0.0.1, false, protocol.port-offset=0, 2379, http://127.0.0.1:2379",
            "127.0.0.1, true, protocol.port-offset=10, 2389, https://127.0.0.1:2389",
            "::1, false, protocol.etcd.port=4001, 4001, http://[0:0:0:0:0:0:0:1]:4001",
            "0.0.0.0, false, cluster.members=member-1=one.example:7401, 2379, http://one.example:2379",
            "0.0.0.0, false, protocol.advertised-host=roster.example, 2379, http://roster.example:2379",
            "0.0.0.0, false, protocol.etcd.advertised-url=https://proxy.example, 2379, https://proxy.example"})
    void tellsClientsAnAddressThatTheyCanReach(String bound, boolean tls, String setting, int port, URI url) {
        assertThat(addresses(bound, tls, setting)).containsEntry(Protocol.ETCD,
                new Ports.Address(new InetSocketAddress(bound, port), url));
    }

    @ParameterizedTest
    @CsvSource({"anonymous-role=admin, 'expected none, reader'",
            "anonymous-networks=office, anonymous-networks has office", "max-memory=1MB, 64MB or more",
            "etcd.namespace=A B, namespace", "etcd.advertised-url=roster:2379, 'expected scheme, host and port'",
            "advertised-host=http://roster, not a valid URL host", "advertised-host=roster/a, not a valid URL host",
            "port-offset=65000, add up to 67379"})
    void saysWhatIsWrongWithASetting(String setting, String reason) {
        assertThatThrownBy(() -> addresses("127.0.0.1", false, "protocol." + setting))
                .isInstanceOfAny(BindException.class, StartRefusedException.class)
                .satisfies(e -> assertThat(NestedExceptionUtils.getMostSpecificCause(e)).hasMessageContaining(reason));
    }

    @Test
    void saysThatThePortIsTaken() throws IOException {
        MeterRegistry meters = new SimpleMeterRegistry();
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                Ports ports = new Ports(new Connections(2, 1000, meters), null, 1,
                        Thread.ofPlatform().daemon().factory())) {
            ProtocolPorts taken = new ProtocolPorts(ports, new OpenStreams(1, Reauthorization.open(), meters),
                    List.of(),
                    addresses("127.0.0.1", false, "protocol.etcd.port=" + other.getLocalPort()));

            assertThatExceptionOfType(StartRefusedException.class).isThrownBy(taken::start)
                    .withMessageContaining("clients of etcd on 127.0.0.1, port " + other.getLocalPort())
                    .satisfies(e -> assertThat(e.action()).contains("roster.protocol.etcd.port"));
        }
    }

    private static Map<Protocol, Ports.Address> addresses(String bound, boolean tls, String setting) {
        String[] parts = setting.split("=", 2);
        MockEnvironment environment = new MockEnvironment().withProperty("roster.protocol.enabled", "etcd")
                .withProperty("roster." + parts[0], parts[1]);
        return ProtocolPorts.addresses(ProtocolProperties.of(environment), InetAddress.ofLiteral(bound),
                Binder.get(environment).bindOrCreate("roster", RosterProperties.class).cluster(), tls);
    }
}
