package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks by {@code dig} for what was registered by Consul's catalog. {@code -Droster.dns.instances=1000} makes the large service larger. */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("compat")
class DigIT {

    private static final int INSTANCES = Integer.getInteger("roster.dns.instances", 80);

    private static Path dig;
    private static ProtocolPorts ports;

    @BeforeAll
    static void register(SharedRoster roster) throws IOException, InterruptedException {
        dig = Tools.require("dig");
        ports = roster.ports();
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (int i = 0; i < INSTANCES; i++) {
                register(client, "dig-many", "dig-" + i, "10.54." + i / 256 + "." + i % 256);
            }
            register(client, "dig-six", "dig-b", "fd53::1");
            register(client, "dig-named", "dig-c", "db.example.org");
            register(client, "dig-web", "dig-a", "10.53.0.1");
        }
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> dig("dig-web.service.consul").contains("NOERROR"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            dig-web.service.consul | 10.53.0.1
            DIG-Web.service.dc1.consul | 10.53.0.1
            v1.dig-web.service.dc1.dc.consul | 10.53.0.1
            dig-six.service.consul AAAA | fd53::1
            dig-named.service.consul | db.example.org.
            dig-web.service.consul SRV | 1 5 8080 0a350001.addr.dc1.consul.
            _dig-web._tcp.service.consul SRV | 1 5 8080 0a350001.addr.dc1.consul.
            _dig-web._v1.service.consul SRV | 1 5 8080 0a350001.addr.dc1.consul.
            _dig-named._tcp.consul SRV | 1 5 8080 db.example.org.
            0a350001.addr.dc1.consul | 10.53.0.1
            dig-a.node.consul | 10.53.0.1
            dig-a.node.dc1.consul TXT | "rack=7"
            -x 10.53.0.1 | dig-a.node.dc1.consul.
            -x fd53::1 | dig-b.node.dc1.consul.
            consul NS | ns.consul.
            """)
    void answersEveryFormByUdpAndTcp(String question, String answer) throws IOException {
        assertThat(dig("+short " + question + " +notcp " + question + " +tcp").lines()).containsExactly(answer, answer);
    }

    @Test
    void addsTheAddressOfATarget() throws IOException {
        assertThat(dig("+noall +additional dig-web.service.consul SRV"))
                .isEqualToNormalizingWhitespace("0a350001.addr.dc1.consul. 0 IN A 10.53.0.1");
    }

    @Test
    void deniesANameThatIsNotThereAndRefusesThoseOfOthers() throws IOException {
        assertThat(dig("dig-nobody.service.consul")).contains("status: NXDOMAIN", "hostmaster.consul.");
        assertThat(dig("example.org")).contains("status: REFUSED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "SRV"})
    void givesAllInstancesByTcpThatAreTooManyForUdp(String type) throws IOException {
        String question = "dig-many.service.consul " + type;

        assertThat(dig("+ignore +noedns " + question)).contains("flags: qr aa tc");
        assertThat(dig(question)).contains("Truncated, retrying in TCP mode", "flags: qr aa rd;");
        assertThat(dig("+short " + question).lines()).hasSize(INSTANCES).doesNotHaveDuplicates();
    }

    private static void register(HttpClient client, String service, String node, String address)
            throws IOException, InterruptedException {
        String body = """
                {"Node": "%s", "Address": "%s", "NodeMeta": {"rack": "7"},
                 "Service": {"Service": "%s", "Port": 8080, "Tags": ["v1"], "Weights": {"Passing": 5, "Warning": 1}}}"""
                .formatted(node, address, service);
        HttpRequest request = HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + ports.consul() + "/v1/catalog/register"))
                .PUT(BodyPublishers.ofString(body)).build();
        assertThat(client.send(request, BodyHandlers.ofString()).body().strip()).isEqualTo("true");
    }

    private static String dig(String arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(dig.toString(), "@127.0.0.1", "-p", Integer.toString(ports.dns()), "+time=30"));
        command.addAll(List.of(arguments.split(" ")));
        try (InputStream output = new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
