package dev.roster.server.protocol.eureka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EurekaInstanceTest {

    private static EurekaInstance read(String more) {
        return Samples.instance("Orders", "a", more);
    }

    @Test
    void isStoredInAFormThatNeverChanges() {
        Registration registration = read("""
                , 'status': 'UNKNOWN', 'overriddenstatus': 'UP', 'sid': 's', 'countryId': '2', 'port': {'$': '80', '@enabled': false},
                'securePort': {'$': 8443, '@enabled': true}, 'leaseInfo': {'renewalIntervalInSecs': 5, 'durationInSecs': 15},
                'dataCenterInfo': {'name': 'Amazon', 'metadata': {'availability-zone': 'east'}}, 'appGroupName': 'shop', 'asgName': 'g',
                'homePageUrl': 'h', 'statusPageUrl': 'i', 'healthCheckUrl': 'c', 'secureHealthCheckUrl': 'sc', 'secureVipAddress': 'Safe',
                'isCoordinatingDiscoveryServer': 'true'""").registration();
        Origin origin = requireNonNull(registration.origin());

        assertThat(new TreeMap<>(origin.details())).hasToString(
                """
                {appGroupName=SHOP, asgName=g, countryId=2, dataCenter=Amazon, dataCenter.availability-zone=east, durationInSecs=15, \
                healthCheckUrl=c, homePageUrl=h, ipAddr=10.0.0.1, isCoordinatingDiscoveryServer=true, lastDirtyTimestamp=100, \
                overriddenStatus=UP, port=80, portEnabled=false, renewalIntervalInSecs=5, secureHealthCheckUrl=sc, securePort=8443, \
                securePortEnabled=true, secureVipAddress=Safe, sid=s, status=UNKNOWN, statusPageUrl=i, vipAddress=Orders}""");
        assertThat(origin.aliases()).containsExactly("vip:safe");
        assertThat(registration.endpoint()).isEqualTo(new Endpoint("host-1", 8443, true, Map.of()));
        assertThat(registration.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(registration.traits().zone()).isEqualTo("east");
    }

    @ParameterizedTest
    @CsvSource({"Orders, Orders", "'shop,ORDERS', ORDERS", "shop, orders", "'', orders"})
    void spellsItsServiceAsItsVipDoes(String vips, String service) {
        assertThat(read(", 'vipAddress': '" + vips + "'").declared().service()).isEqualTo(service);
    }

    @ParameterizedTest
    @CsvSource({"30, 90, 90", "0, 0, 90", "30, 30, 60", "30, 20, 40", "30, 2, 2", "30, 2147483647, 86400"})
    void livesForItsLeaseUnlessItsHeartbeatsNeedTwiceThat(int pause, int lease, int ttl) {
        assertThat(read(", 'leaseInfo': {'renewalIntervalInSecs': %d, 'durationInSecs': %d}".formatted(pause, lease))
                .registration().ttl())
                .hasSeconds(ttl);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            hostName            | 'hostName': null
            ipAddr              | 'ipAddr': ' '
            app                 | 'app': 'OTHER'
            dataCenterInfo.name | 'dataCenterInfo': {'name': 'Cellar'}
            port                | 'port': {'$': 65536}
            securePort          | 'securePort': 'https'
            countryId           | 'countryId': 2147483648
            lastDirtyTimestamp  | 'lastDirtyTimestamp': 9999999999999999999
            metadata            | 'metadata': ['a']
            nested              | 'metadata': {'nested': {}}
            """)
    void namesTheFieldThatIsWrong(String field, String wrong) {
        assertThatThrownBy(() -> read(", " + wrong)).isInstanceOfSatisfying(InvalidArgumentException.class,
                refusal -> assertThat(refusal.field()).isEqualTo(field));
    }

    @Test
    void aLateRegistrationLoses() {
        assertThat(read(", 'status': 'STARTING', 'lastDirtyTimestamp': 99").arrivingAt(read("")).status())
                .isEqualTo(Status.UP);
    }

    @Test
    void anOverrideOutlivesARestartButDoesNotHideIt() {
        EurekaInstance starting = read(", 'status': 'STARTING'").arrivingAt(read("").overridden(Status.OUT_OF_SERVICE));

        assertThat(starting.status()).isEqualTo(Status.STARTING);
        assertThat(read("").arrivingAt(starting).status()).isEqualTo(Status.OUT_OF_SERVICE);
    }

    @Test
    void anInvalidHostNameIsReachedAtItsIpAddress() {
        Registration registration = read(", 'hostName': 'Büro-PC'").registration();

        assertThat(registration.endpoint().host()).isEqualTo("10.0.0.1");
        assertThat(requireNonNull(registration.origin()).declared().host()).isEqualTo("Büro-PC");
    }
}
