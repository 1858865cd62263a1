package dev.roster.server.protocol.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class NameServerTest {

    private static final String WEB = "web.service.consul";

    @AutoClose
    private final DnsFixture dns = new DnsFixture();

    @ParameterizedTest
    @CsvSource({"29, A, -1, 29, false", "30, A, -1, 29, true", "30, A, 100, 28, true", "80, A, 800, 46, true",
            "80, A, 4096, 73, true", "25, SRV, 1232, 25, false", "30, SRV, 1232, 26, true"})
    void fitsAnAnswerIntoTheDatagram(int instances, String type, int edns, int answers, boolean truncated)
            throws IOException {
        register(instances);
        Message query = DnsFixture.query(WEB, Type.value(type));
        if (edns >= 0) {
            query.addRecord(new OPTRecord(edns, 0, 0), Section.ADDITIONAL);
        }

        Message reply = dns.ask(query, true);

        assertThat(DnsFixture.answers(reply)).hasSize(answers).doesNotHaveDuplicates();
        assertThat(reply.getHeader().getFlag(Flags.TC)).isEqualTo(truncated);
        assertThat(reply.numBytes()).isLessThanOrEqualTo(Math.clamp(edns, 512, 1232));
        assertThat(reply.getOPT() != null).isEqualTo(edns >= 0);
    }

    @Test
    void givesASampleOfWhatIsTooLargeEvenForTcp() throws IOException {
        for (int i = 0; i < 350; i++) {
            dns.register("web", ("h".repeat(63) + ".").repeat(3) + "n" + i);
        }

        Message reply = dns.ask(DnsFixture.query(WEB, Type.SRV), false);

        assertThat(reply.numBytes()).isBetween(65_300, 65_535);
        assertThat(reply.getHeader().getFlag(Flags.TC)).isFalse();
    }

    @Test
    void failsUntilTheRegistryIsKnown() throws IOException {
        dns.caughtUp = false;

        assertThat(dns.ask(WEB, Type.A).getRcode()).isEqualTo(Rcode.SERVFAIL);
    }

    @ParameterizedTest
    @CsvSource({"ttl=0s, 10.1.0.1", "networks=10.1.0.0/16, 10.2.0.1", "networks=10.1.0.0/16, 127.0.0.1"})
    void neitherAnswersNorForwardsForStrangers(String setting, String from) throws IOException {
        register(1);
        dns.forwarders.add(NameServerTest::resolve);
        dns.start(setting);
        dns.from = from;

        assertThat(dns.ask(WEB, Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(dns.ask("example.org", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(
                dns.meters.get("roster.dns.queries").tags("transport", "udp", "outcome", "refused").counter().count())
                .isEqualTo(2);
    }

    @Test
    void sendsAnAddressToTcpBeyondItsRate() throws IOException {
        register(1);
        dns.start("networks=10.1.0.0/16", "udp-rate=1");
        Message query = DnsFixture.query(WEB, Type.A);
        for (String from : List.of("10.1.0.1", "10.1.0.2")) {
            dns.from = from;
            assertThat(DnsFixture.answers(dns.ask(query, true))).hasSize(1);
        }

        Message limited = dns.ask(query, true);

        assertThat(limited.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(limited.numBytes()).isEqualTo(query.toWire().length);
        assertThat(DnsFixture.answers(dns.ask(query, false))).hasSize(1);
        dns.nanos += Duration.ofSeconds(1).toNanos();
        assertThat(DnsFixture.answers(dns.ask(query, true))).hasSize(1);
    }

    @Test
    void saysWhatItCannotDo() throws IOException {
        Message query = DnsFixture.query(WEB, Type.A);
        assertThat(dns.ask("example.org", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(dns.ask("consul", Type.AXFR).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(dns.ask(new Message(), true).getRcode()).isEqualTo(Rcode.FORMERR);
        query.addRecord(new OPTRecord(1232, 0, 1), Section.ADDITIONAL);
        assertThat(dns.ask(query, true).getRcode()).isEqualTo(Rcode.BADVERS);
        query.getHeader().setOpcode(Opcode.NOTIFY);
        assertThat(dns.ask(query, true).getRcode()).isEqualTo(Rcode.NOTIMP);
        query.getHeader().setFlag(Flags.QR);
        assertThat(dns.send(query.toWire(), true)).isEmpty();
    }

    @Test
    void takesDamagedQueriesAndNeverSendsAStrangerMoreThanItGot() {
        long seed = Long.getLong("seed", new Random().nextLong());
        System.out.println("-Dseed=" + seed);
        Random random = new Random(seed);
        register(1);
        List<String> names = List.of(WEB, "10-0-0-0.node.consul", "0a000001.addr.consul", "1.0.0.10.in-addr.arpa",
                "0.".repeat(32) + "ip6.arpa");
        for (int i = 0; i < 3000; i++) {
            Message query = DnsFixture.query(names.get(i % names.size()), Type.PTR);
            query.getHeader().setID(i);
            query.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
            byte[] damaged = i % 7 == 0 ? Arrays.copyOf(query.toWire(), random.nextInt(1, 60)) : query.toWire();
            random.ints(2, 0, damaged.length).forEach(at -> damaged[at] = (byte) random.nextInt());

            dns.from = "127.0.0.1";
            dns.send(damaged, true);
            dns.from = "10.1.0.1";
            assertThat(dns.send(damaged, true)).allMatch(reply -> reply.length <= damaged.length);
        }

        assertThat(dns.failures).isEmpty();
    }

    @Test
    void forwardsOtherNamesAndAliasesToTheResolverThatAnswers() throws IOException {
        AtomicInteger failed = new AtomicInteger();
        dns.register("db", "db.example.org");
        dns.forwarders.add(_ -> CompletableFuture.failedFuture(new IOException("failure " + failed.incrementAndGet())));
        dns.forwarders.add(NameServerTest::resolve);
        dns.start();

        Message reply = dns.ask("example.org", Type.A);

        assertThat(DnsFixture.answers(reply)).containsExactly("192.0.2.1");
        assertThat(reply.getHeader().printFlags().strip()).isEqualTo("qr rd ra");
        assertThat(DnsFixture.answers(dns.ask("db.service.consul", Type.A))).containsExactly("db.example.org.",
                "192.0.2.1");
        assertThat(dns.ask(WEB, Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(failed).hasValue(1);
    }

    @Test
    void boundsTheQuestionsThatWaitForAForwarder() throws IOException {
        CompletableFuture<Boolean> awake = new CompletableFuture<>();
        dns.forwarders.add(query -> awake.thenCompose(_ -> resolve(query)));
        dns.start();
        for (int i = 0; i < Forwarders.MAX_PENDING; i++) {
            assertThat(dns.send(DnsFixture.query("example.org", Type.A).toWire(), true)).isEmpty();
        }

        assertThat(dns.ask("example.org", Type.A).getRcode()).isEqualTo(Rcode.SERVFAIL);
        dns.from = "127.0.0.2";
        List<byte[]> ofAnother = dns.send(DnsFixture.query("example.org", Type.A).toWire(), true);
        awake.complete(true);
        assertThat(new Message(ofAnother.getFirst()).getRcode()).isEqualTo(Rcode.NOERROR);
        dns.from = "127.0.0.1";
        assertThat(dns.ask("example.org", Type.A).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @ParameterizedTest
    @CsvSource({"networks=office, networks has office", "services=*x, services has *x", "domain=a..b, domain is a..b",
            "ttl=5, ttl is 5ms", "service-ttl.web=2d, service-ttl.web is",
            "forwarders=dns.example, forwarders has dns.example", "forwarders=[::1]:70000, expected an IP address",
            "forwarders=[::1]:5353 networks=0.0.0.0/0, open resolver"})
    void saysWhatIsWrongWithASetting(String settings, String reason) {
        assertThatThrownBy(() -> dns.start(settings.split(" "))).rootCause().hasMessageContaining(reason);
    }

    private void register(int instances) {
        IntStream.range(0, instances).forEach(i -> dns.register("web", "10.0.0." + i));
    }

    private static CompletionStage<Message> resolve(Message query) {
        Message reply = query.clone();
        reply.addRecord(new ARecord(query.getQuestion().getName(), DClass.IN, 60, InetAddress.ofLiteral("192.0.2.1")),
                Section.ANSWER);
        return CompletableFuture.completedFuture(reply);
    }
}
