package dev.roster.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.ServerTest;
import dev.roster.server.argument.StartRefusedException;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members that find each other at another Roster, by its own API and by its etcd v2. */
class UrlDiscoveryTest extends ServerTest {
    private final String token = UUID.randomUUID().toString();
    private final String ownPath = "/api/v1/namespaces/discovery-url/keys/discovery/" + token;

    @TempDir
    Path directory;

    enum Api {
        OWN, ETCD
    }

    @ParameterizedTest
    @EnumSource
    void theFirstToRegisterAreTheClusterAndKeepTheirPlacesOverRestarts(Api api) throws IOException {
        Newcomer z = member("z", api).with("expected-members", "3");
        Newcomer m = member("m", api).with("discovery.advertised-address", "[fd00::1]:9");
        assertThatThrownBy(m::start).hasMessageContaining("there is no key _config/size");
        assertThatThrownBy(z::start).hasMessageContaining("1 of 3 have registered: [z=z.test:7401]");
        assertThatThrownBy(z::start).hasMessageContaining("1 of 3");
        assertThatThrownBy(m::start).hasMessageContaining("2 of 3");

        assertThat(member("x", api).without("discovery.advertised-address").start())
                .containsExactly("m=[fd00::1]:9", "x=127.0.0.1:7401", "z=z.test:7401").isEqualTo(z.start())
                .isEqualTo(m.start());

        assertThatThrownBy(member("a", api)::start).hasMessageContaining("complete without a")
                .isInstanceOfSatisfying(StartRefusedException.class, e -> assertThat(e.action()).contains(
                        "members add a", "members=m=[fd00::1]:9,x=127.0.0.1:7401,z=z.test:7401,a=a.test:7401 "));
        assertThat(z.with("discovery.token-file", "gone").start()).as("later starts ask nobody").hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void refusesASecondMemberOfOneNameAndAnotherSize(Api api) throws IOException {
        assertThatThrownBy(member("a", api).with("expected-members", "3")::start).hasMessageContaining("1 of 3");

        assertThatThrownBy(member("a", api).with("discovery.advertised-address", "other.test")::start)
                .hasMessageContaining("a=a.test:7401 has registered");
        assertThatThrownBy(member("b", api).with("expected-members", "5")::start)
                .hasMessageContaining("is 3, but roster.cluster.expected-members is 5");
    }

    @ParameterizedTest
    @EnumSource
    void signsInByPasswordTooAndSaysWhenCredentialsAreMissing(Api api) throws IOException {
        Newcomer a = member("a", api).with("expected-members", "2").without("discovery.token-file");
        assertThatThrownBy(a::start).hasMessageContaining("refuses callers without credentials");

        a.with("discovery.user", "admin").with("discovery.password-file",
                Files.writeString(directory.resolve("password"), adminPassword() + "\n").toString());

        assertThatThrownBy(a::start).hasMessageContaining("1 of 2");
    }

    @Test
    void oneThatRegisteredTooLateIsNotAmongThemWhateverItsName() throws IOException {
        put("_config/size", "2");
        put("y", "y=y.test:7401");
        put("z", "z=z.test:7401");
        put("a", "a=a.test:7401");

        assertThat(member("z", Api.OWN).start()).containsExactly("y=y.test:7401", "z=z.test:7401");
        assertThatThrownBy(member("a", Api.OWN)::start).hasMessageContaining("complete without a");
    }

    @Test
    void refusesKeysThatAreNoCluster() throws IOException {
        put("_config/size", "three");
        assertThatThrownBy(member("a", Api.OWN)::start).hasMessageContaining("not a number from 2 to 99");

        put("_config/size", "3");
        put("8e9e05c52164694d", "infra0=http://10.0.1.10:2380");

        assertThatThrownBy(member("a", Api.OWN)::start).hasMessageContaining("no Roster member created");
    }

    private void put(String name, String value) {
        assertThat(send(asAdmin(ownPath + "/" + name).PUT(BodyPublishers.ofString(value))).statusCode()).isIn(200, 201);
    }

    private Newcomer member(String name, Api api) throws IOException {
        String url = "http://127.0.0.1:"
                + (api == Api.OWN ? port() + ownPath : etcdPort() + "/v2/keys/discovery/" + token);
        return new Newcomer(name, url, directory).with("discovery.token-file",
                Files.writeString(directory.resolve("token"), adminToken()).toString());
    }
}
