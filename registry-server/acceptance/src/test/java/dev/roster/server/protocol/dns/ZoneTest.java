package dev.roster.server.protocol.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.instance.InstanceStatus;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class ZoneTest {

    @AutoClose
    private final DnsFixture dns = new DnsFixture();

    @BeforeEach
    void register() {
        dns.register("web", "10.0.0.1", 80, InstanceStatus.UP, 5, "V1", "x.y");
        dns.register("web", "10.0.0.1", 81, InstanceStatus.UP, 1);
        dns.register("web", "10.0.0.2", 80, InstanceStatus.WARNING, 1);
        dns.register("web", "10.0.0.3", 80, InstanceStatus.DOWN, 1, "down");
        dns.register("web", "10.0.0.4", 80, InstanceStatus.DRAINING, 1);
        dns.register("web", "10.0.0.5", 80, InstanceStatus.UP, 0);
        dns.register("web", "fd00::2", "six");
        dns.register("web", "web.example.org", "named");
        dns.register("Shop.Web", "10.0.1.1", "v1");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            web.service.consul, A, 10.0.0.1|10.0.0.2
            WeB.sErvice.DC1.Consul, A, 10.0.0.1|10.0.0.2
            web.service.dc1.dc.consul, AAAA, fd00:0:0:0:0:0:0:2
            web.service.consul, ANY, 10.0.0.1|10.0.0.2|fd00:0:0:0:0:0:0:2
            v1.web.service.consul, A, 10.0.0.1
            x.y.web.service.consul, A, 10.0.0.1
            shop.web.service.consul, A, 10.0.1.1
            v1.shop.web.service.consul, A, 10.0.1.1
            named.web.service.consul, A, web.example.org.
            named.web.service.consul, SRV, 1 1 80 web.example.org.
            _web._v1.service.consul, SRV, 1 5 80 0a000001.addr.dc1.consul.
            _shop.web._tcp.consul, SRV, 1 1 80 0a000101.addr.dc1.consul.
            fd000000000000000000000000000002.addr.dc1.consul, AAAA, fd00:0:0:0:0:0:0:2
            10-0-0-3.node.consul, A, 10.0.0.3
            fd00--2.node.dc1.consul, AAAA, fd00:0:0:0:0:0:0:2
            web.example.org.node.consul, A, web.example.org.
            1.0.0.10.in-addr.arpa, PTR, 10-0-0-1.node.dc1.consul.
            consul, NS, ns.consul.
            ns.consul, A, 10.9.9.9
            """)
    void answersUnderTheNameAsItWasAsked(String name, String type, String expected) throws IOException {
        Message reply = dns.ask(name, Type.value(type));

        assertThat(DnsFixture.answers(reply)).containsExactlyInAnyOrder(expected.split("\\|"));
        assertThat(reply.getHeader().printFlags().strip()).isEqualTo("qr aa rd");
        assertThat(reply.getSection(Section.ANSWER))
                .allSatisfy(one -> assertThat(one.getName()).hasToString(name + "."));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            nobody.service.consul, A, NXDOMAIN
            v2.web.service.consul, A, NXDOMAIN
            down.web.service.consul, SRV, NXDOMAIN
            web.service.dc2.consul, A, NXDOMAIN
            web.query.consul, A, NXDOMAIN
            nobody.node.consul, A, NXDOMAIN
            0a00.addr.consul, A, NXDOMAIN
            _._tcp.consul, SRV, NXDOMAIN
            six.web.service.consul, A, NOERROR
            web.service.consul, MX, NOERROR
            service.consul, A, NOERROR
            dc1.consul, NS, NOERROR
            _tcp.service.dc1.consul, A, NOERROR
            """)
    void tellsAMissingNameFromAMissingRecord(String name, String type, String code) throws IOException {
        Message reply = dns.ask(name, Type.value(type));

        assertThat(Rcode.string(reply.getRcode())).isEqualTo(code);
        assertThat(DnsFixture.answers(reply)).isEmpty();
        assertThat(((SOARecord) reply.getSection(Section.AUTHORITY).getFirst()).getMinimum()).isZero();
    }

    @Test
    void addsTheAddressesOfTargetsInTheDomainThatWasAsked() throws IOException {
        dns.start("domain=roster.internal");

        Message reply = dns.ask("_web._tcp.service.roster.internal", Type.SRV);

        assertThat(DnsFixture.answers(reply)).hasSize(5).contains("1 1 81 0a000001.addr.dc1.roster.internal.");
        assertThat(reply.getSection(Section.ADDITIONAL)).map(one -> one.getName() + " " + one.rdataToString())
                .hasSize(3).contains("0a000001.addr.dc1.roster.internal. 10.0.0.1");
    }

    @Test
    void followsChangesAndLeavesOutWarningsIfTold() throws IOException {
        dns.start("only-passing=true");
        assertThat(DnsFixture.answers(dns.ask("web.service.consul", Type.A))).containsExactly("10.0.0.1");

        dns.register("web", "10.0.0.3");

        assertThat(DnsFixture.answers(dns.ask("web.service.consul", Type.A))).containsExactlyInAnyOrder("10.0.0.1",
                "10.0.0.3");
    }

    @Test
    void prefersTheAddressThatAClientOfEurekaHasTold() throws IOException {
        dns.registerBy("eureka", "orders", "pod-7", Map.of("ipAddr", "10.0.2.7"));

        assertThat(DnsFixture.answers(dns.ask("orders.service.consul", Type.A))).containsExactly("10.0.2.7");
        assertThat(DnsFixture.answers(dns.ask("pod-7.node.consul", Type.A))).containsExactly("10.0.2.7");
    }

    @Test
    void namesTheServiceAtAnAddressThatIsNotItsNodes() throws IOException {
        dns.registerBy("consul", "orders", "10.0.2.7", Map.of(ConsulTraits.NODE_ADDRESS, "10.0.2.1"));

        assertThat(DnsFixture.answers(dns.ask("7.2.0.10.in-addr.arpa", Type.PTR)))
                .containsExactly("orders.service.dc1.consul.");
    }

    @Test
    void followsAliasesButNotInCircles() throws IOException {
        dns.register("front", "v1.web.service.consul");
        dns.register("circle", "circle.service.consul");

        assertThat(DnsFixture.answers(dns.ask("front.service.consul", Type.A)))
                .containsExactly("v1.web.service.consul.", "10.0.0.1");
        assertThat(DnsFixture.answers(dns.ask("circle.service.consul", Type.A)))
                .containsExactly("circle.service.consul.");
    }

    @ParameterizedTest
    @CsvSource({"web.service, 7", "shop.web.service, 9", "10-0-0-1.node, 5", "nobody.service, 2"})
    void givesTheTimesThatAreSet(String name, long seconds) throws IOException {
        dns.start("ttl=5s", "negative-ttl=2s", "service-ttl.web=7s", "service-ttl[*]=8s", "service-ttl[Shop*]=9s");

        Message reply = dns.ask(name + ".consul", Type.A);

        assertThat(reply.getSection(reply.getRcode() == Rcode.NOERROR ? Section.ANSWER : Section.AUTHORITY))
                .map(Record::getTTL).containsOnly(seconds);
    }

    @Test
    void hidesOtherServicesAndTheirNodes() throws IOException {
        dns.start("services=Shop*");

        assertThat(dns.ask("shop.web.service.consul", Type.A).getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(dns.ask("web.service.consul", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(dns.ask("10-0-0-1.node.consul", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(dns.ask("1.0.0.10.in-addr.arpa", Type.PTR).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void drawsFromAllInstances() throws IOException {
        dns.start("max-answers=2");
        Set<String> first = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            List<String> answers = DnsFixture.answers(dns.ask("web.service.consul", Type.SRV));
            assertThat(answers).hasSize(2).doesNotHaveDuplicates();
            first.add(answers.getFirst());
        }

        assertThat(first).hasSize(5);
    }
}
