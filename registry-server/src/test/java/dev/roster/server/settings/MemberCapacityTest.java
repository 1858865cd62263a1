package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.registry.RegistryRules;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class MemberCapacityTest {

    private static MemberCapacity capacity(long heapMib, long openFiles, Map<String, String> settings) {
        Binder binder = new Binder(new MapConfigurationPropertySource(settings));
        return MemberCapacity.of(binder.bindOrCreate("roster", RosterProperties.class),
                binder.bindOrCreate("roster.protocol", ProtocolProperties.class),
                binder.bind(MemberCapacity.CONNECTIONS, Integer.class).orElse(null), heapMib << 20,
                OptionalLong.of(openFiles));
    }

    @ParameterizedTest
    @CsvSource({"990, 20000, 12667, 6333", "256, 4096, 2064, 1032", "8192, 1024, 342, 170", "256, 31000, 20000, 10000"})
    void theDefaultsTogetherLeaveFilesForTheLog(long heapMib, long openFiles, int http, int protocols) {
        MemberCapacity capacity = capacity(heapMib, openFiles, Map.of("roster.protocol.enabled", "etcd"));

        assertThat(capacity.connections()).isEqualTo(http);
        assertThat(capacity.protocolConnections()).isEqualTo(protocols);
    }

    @Test
    void threeGigabytesAdmitAMillionInstancesInFiftyThousandServices() {
        int instances = capacity(2900, 20_000, Map.of()).instances();

        assertThat(instances).as("definitions count too").isGreaterThan(1_050_000);
        assertThat(new RegistryRules(instances, false).maxKnownServices()).isGreaterThan(50_000);
    }

    @ParameterizedTest
    @CsvSource({"256, 65536, 4681, 20000", "595, 65536, 10880, 21760", "990, 20000, 17100, 19000",
            "8192, 4096, 2787, 3096", "1024, 1024, 461, 512"})
    void streamsAndConnectionsFollowHeapAndOpenFiles(long heapMib, long openFiles, int streams, int connections) {
        MemberCapacity capacity = capacity(heapMib, openFiles, Map.of());

        assertThat(capacity.streams()).isEqualTo(streams);
        assertThat(capacity.connections()).isEqualTo(connections);
    }

    @Test
    void protocolPortsShareTheOpenFiles() {
        MemberCapacity capacity = capacity(8192, 65_536, Map.of("roster.protocol.enabled", "etcd"));

        assertThat(capacity.protocolConnections()).isGreaterThan(20_000);
        assertThat(capacity.connections() + capacity.protocolConnections()).isEqualTo(64_536);
    }

    @Test
    void settingsTakePrecedence() {
        assertThat(capacity(256, 1024, Map.of("roster.watch.max-streams", "50000", MemberCapacity.CONNECTIONS, "-1",
                "roster.registry.max-instances-per-namespace", "7", "roster.protocol.max-connections", "9000")))
                .isEqualTo(new MemberCapacity(7, 50_000, -1, 9000, 1_000_000, 50_000, 20_000));
        assertThat(capacity(1024, 65_536, Map.of(MemberCapacity.CONNECTIONS, "100")).streams()).isEqualTo(90);
        assertThat(capacity(256, 65_536, Map.of("roster.watch.max-streams", "30000")).connections()).isEqualTo(60_000);
    }
}
