package dev.roster.spring.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.mock.env.MockEnvironment;

/** What an application registers of itself. */
class RegistrationFactoryTest {
    private static final String BOOT = SpringBootVersion.getVersion();

    private final MockEnvironment environment = new MockEnvironment().withProperty("spring.application.name", "orders");

    private String roster = "http://roster.example.org:7400";
    private MainServer server = MainServer.WEB;
    private @Nullable WarDeployment war;
    private Map<String, String> facts = Map.of();

    private RosterRegistration create(RosterRegistrationCustomizer... customizers) {
        try (InetUtils network = new FoundNetwork()) {
            return new RegistrationFactory(
                    Binder.get(environment).bindOrCreate("roster.discovery", RosterDiscoveryProperties.class),
                    environment, network, facts, List.of(customizers), war).create(List.of(URI.create(roster)), server);
        }
    }

    private RegistrationFactoryTest with(String name, String value) {
        environment.setProperty("roster.discovery." + name, value);
        return this;
    }

    @Test
    void takesTheVersionFromTheBuildUnlessTheApplicationNamesOne() {
        facts = Map.of("build.version", "1.4.2");
        assertThat(create().toRequest().version()).isEqualTo("1.4.2");
        assertThat(with("metadata.version", "canary").create().toRequest().version()).isEqualTo("canary");
        assertThat(with("metadata.version", "v".repeat(64)).create().toRequest().version()).isNull();
    }

    @Test
    void leavesFactsOutWhereTheyWouldMakeTheMetadataTooLarge() {
        facts = Map.of("build.version", "1.4.2", "git.commit", "4f2a9c1");
        for (int i = 0; i < 63; i++) {
            with("metadata.key" + i, "value");
        }

        assertThat(create().toRequest().metadata()).hasSize(64).doesNotContainKeys("build.version", "git.commit");
    }

    @Test
    void takesNameAndAddressFromTheApplicationAndItsNetwork() {
        RosterRegistration registration = create();

        assertThat(registration.getServiceId()).isEqualTo("orders");
        assertThat(registration.getHost()).isEqualTo("192.0.2.7");
        assertThat(registration.getMetadata()).isEqualTo(Map.of("spring-boot.version", BOOT));
    }

    @Test
    void prefersTheHostNameIfTold() {
        assertThat(with("prefer-hostname", "true").create().getHost()).isEqualTo("found.example.org");
    }

    @Test
    void prefersTheHostGivenToEverythingFound() {
        assertThat(with("host", "given.example.org").with("prefer-hostname", "true").create().getHost())
                .isEqualTo("given.example.org");
    }

    @Test
    void takesTheAddressOfANetworkInterface() throws Exception {
        String loopback = NetworkInterface.getByInetAddress(InetAddress.getByName("127.0.0.1")).getName();

        assertThat(with("network-interface", loopback).create().getHost()).isEqualTo("127.0.0.1");
    }

    @Test
    void refusesANetworkInterfaceThatIsNotThere() {
        assertThatThrownBy(() -> with("network-interface", "none9").create())
                .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                .hasMessageContaining("roster.discovery.network-interface").hasMessageContaining("none9");
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.9, 192.0.2.9", "2001:db8::1, 2001:db8::1", "0.0.0.0, 192.0.2.7", "::, 192.0.2.7"})
    void takesTheAddressThatTheWebServerIsBoundTo(String bound, String registered) {
        environment.setProperty("server.address", bound);

        assertThat(create().getHost()).isEqualTo(registered);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "::1"})
    void registersLoopbackOnlyIfAskedForOrBesideRoster(String loopback) {
        environment.setProperty("server.address", loopback);

        assertThatThrownBy(this::create).hasMessageContainingAll("'" + loopback + "' from server.address",
                "a loopback address", roster, "Set roster.discovery.host");
        assertThat(new RegistrationFactoryTest().with("host", loopback).create().getHost()).isEqualTo(loopback);
        roster = "http://[::1]:7400";
        assertThat(create().getHost()).isEqualTo(loopback);
    }

    @ParameterizedTest
    @CsvSource({"orders_app, a host must be an IP address", "orders:8080, a host must be an IP address",
            "orders/x, a host must be an IP address",
            "fe80::1%eth0, link-local", "fe80::1, link-local", "0.0.0.0, the wildcard address"})
    void refusesAHostThatNobodyCanCallUnlessNothingIsRegistered(String host, String reason) {
        assertThatThrownBy(() -> with("host", host).create())
                .hasMessageContainingAll("'" + host + "' from roster.discovery.host", reason);

        server = MainServer.NONE;
        assertThat(create().getPort()).isZero();
    }

    @Test
    void refusesBothHostAndNetworkInterface() {
        assertThatThrownBy(() -> with("network-interface", "lo").with("host", "h").create())
                .isInstanceOf(MutuallyExclusiveConfigurationPropertiesException.class);
    }

    @Test
    void tellsWeightTagsAndPortsInTheMetadata() {
        RosterRegistration registration = with("weight", "5").with("tags", "canary,ssd").with("ports.grpc", "9090")
                .with("metadata.team", "blue").with("zone", "east").create();

        assertThat(registration.getMetadata()).isEqualTo(
                Map.of("weight", "5", "tags", "canary,ssd", "port.grpc", "9090", "team", "blue", "zone", "east",
                        "spring-boot.version", BOOT));
    }

    @Test
    void tellsRosterWeightTagsAndPortsInFieldsOfTheirOwn() {
        InstanceRegistration request = with("weight", "5").with("tags", "canary,ssd").with("ports.grpc", "9090")
                .create().toRequest();

        assertThat(request.weight()).isEqualTo(5);
        assertThat(request.tags()).containsExactly("canary", "ssd");
        assertThat(request.ports()).isEqualTo(Map.of("grpc", 9090));
        assertThat(new RegistrationFactoryTest().create().toRequest().weight()).as("left to Roster").isNull();
    }

    @Test
    void keepsWhatNoFieldTakesInTheMetadata() {
        RosterRegistration registration = create(metadata -> metadata.putAll(Map.of("weight", "heavy", "tags", "a,,a, ",
                "port.x/y", "1", "port.no", "none", "port.big", "65536", "port.", "1")));

        assertThat(registration.toRequest()).satisfies(request -> {
            assertThat(request.weight()).isNull();
            assertThat(request.tags()).containsExactly("a");
            assertThat(request.ports()).isEmpty();
            assertThat(request.metadata()).hasSize(7).containsEntry("weight", "heavy");
        });
        assertThat(create(metadata -> metadata.put("weight", "10001")).toRequest().weight()).isNull();
    }

    @Test
    void tellsWhereManagementIs() {
        environment.withProperty("server.port", "8080").withProperty("management.server.port", "8081")
                .withProperty("management.server.base-path", "/m")
                .withProperty("management.endpoints.web.base-path", "/manage");

        assertThat(create().getMetadata()).containsEntry("management.port", "8081")
                .containsEntry("management.context-path", "/m/manage");
        assertThat(with("management-port", "18081").create().getMetadata()).containsEntry("management.port", "18081");
    }

    @Test
    void tellsThePathOfManagementOnTheSamePort() {
        environment.withProperty("server.servlet.context-path", "/shop");

        assertThat(create().getMetadata())
                .isEqualTo(Map.of("context-path", "/shop", "management.context-path", "/shop/actuator",
                        "spring-boot.version", BOOT));
    }

    @Test
    void registersAWarAtTheConnectorAndPathOfItsContainer() {
        environment.withProperty("server.port", "1").withProperty("server.servlet.context-path", "/ignored");
        war = new WarDeployment("/shop", "shop##2", new WarDeployment.Connector("192.0.2.9", 8443, true), null);

        assertThat(create()).hasToString("orders/192.0.2.9:8443:shop--2 at https://192.0.2.9:8443");
        assertThat(create().getMetadata()).containsEntry("context-path", "/shop")
                .containsEntry("management.context-path", "/shop/actuator");
        assertThat(with("port", "443").create().getUri()).as("behind a proxy").hasToString("https://192.0.2.7:443");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void warnsAboutAWarThatCallersCouldNotReach(CapturedOutput log) {
        war = new WarDeployment("/shop", "shop", new WarDeployment.Connector("127.0.0.1", 8080, false), null);
        assertThat(create().getPort()).isZero();
        assertThat(log).contains("is not registered. The host '127.0.0.1' from Tomcat's server.xml");

        war = new WarDeployment("/shop", "shop", null, null);
        assertThat(create().getPort()).isZero();
        assertThat(log).contains("does not reveal an HTTP port. Set roster.discovery.port");
        assertThat(with("port", "8080").create()).hasToString("orders/192.0.2.7:8080:shop at http://192.0.2.7:8080");
    }

    @Test
    void letsCustomizersHaveTheLastWord() {
        with("weight", "5").with("metadata.a", "1");

        RosterRegistration registration = create(metadata -> metadata.put("weight", "7"),
                metadata -> metadata.remove("a"));

        assertThat(registration.getMetadata()).isEqualTo(Map.of("weight", "7", "spring-boot.version", BOOT));
        assertThat(registration.toRequest().weight()).isEqualTo(7);
    }

    @Test
    void usesTlsIfTheWebServerDoes() {
        assertThat(create().isSecure()).isFalse();
        environment.setProperty("server.ssl.bundle", "web");
        assertThat(create().isSecure()).isTrue();
        assertThat(with("secure", "false").create().isSecure()).isFalse();
    }

    @Test
    void refusesValuesOutOfRangeAndSaysWhatIsExpected() {
        assertRefused("ttl", "500ms", "roster.discovery.ttl: expected PT1S to PT24H, got PT0.5S");
        assertRefused("drain", "-1s", "roster.discovery.drain: expected PT0S to PT5M, got PT-1S");
        assertRefused("port", "0", "roster.discovery.port: expected 1 to 65535, got 0");
        assertRefused("ports.grpc", "65536", "roster.discovery.ports.grpc: expected 1 to 65535, got 65536");
        assertRefused("weight", "-1", "roster.discovery.weight: expected 0 to 10000, got -1");
        assertRefused("health.failures", "0", "roster.discovery.health.failures: expected 1 to 1000, got 0");
        assertThatThrownBy(() -> with("tags", "a b").create()).hasMessageContaining("got 'a b'");
    }

    private static void assertRefused(String name, String value, String message) {
        assertThatThrownBy(() -> new RegistrationFactoryTest().with(name, value).create())
                .isInstanceOf(BindException.class).rootCause().hasMessage(message);
    }

    private static final class FoundNetwork extends InetUtils {
        FoundNetwork() {
            super(new InetUtilsProperties());
        }

        @Override
        public HostInfo findFirstNonLoopbackHostInfo() {
            HostInfo found = new HostInfo("found.example.org");
            found.setIpAddress("192.0.2.7");
            return found;
        }
    }
}
