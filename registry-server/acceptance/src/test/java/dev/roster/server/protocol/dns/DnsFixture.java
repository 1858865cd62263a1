package dev.roster.server.protocol.dns;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.settings.ProtocolProperties;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.springframework.mock.env.MockEnvironment;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** A name server without a port, on a registry of its own. */
final class DnsFixture implements AutoCloseable {

    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);

    final MeterRegistry meters = new SimpleMeterRegistry();
    final List<Throwable> failures = new ArrayList<>();
    final List<Function<Message, CompletionStage<Message>>> forwarders = new ArrayList<>();
    String from = "127.0.0.1";
    boolean caughtUp = true;
    long nanos;

    private final LocalStore local = new LocalStore();
    private final Random random = new Random(1);
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, random);
    private final RegistryIndex index = new RegistryIndex(local.store, NamespaceName.DEFAULT, () -> caughtUp,
            Runnable::run, () -> nanos);
    private NameServer server;

    DnsFixture() {
        start();
    }

    /** Starts anew, with settings such as {@code ttl=5s}. */
    void start(String... settings) {
        MockEnvironment environment = new MockEnvironment();
        for (String setting : settings) {
            environment.setProperty("roster.protocol.dns." + setting.split("=")[0], setting.split("=")[1]);
        }
        DnsProperties dns = ProtocolProperties.of(environment).dns();
        Zone zone = new Zone(dns.rules("dc1"), () -> RegistryIndex.await(index.current(dns.caller())),
                () -> Optional.of("10.9.9.9"), () -> random);
        server = new NameServer(zone, new Forwarders(forwarders),
                new DnsClientLimits(dns.ranges(), dns.udpRate(), () -> nanos),
                failures::add, _ -> {}, meters);
    }

    void register(String service, String host, int port, InstanceStatus status, double weight, String... tags) {
        ForeignRegistration declared = new ForeignRegistration(service, host + ":" + port, host, port, List.of(tags),
                Map.of());
        catalog.register(APPLICATION, declared.key(NamespaceName.DEFAULT),
                new Registration(declared.endpoint(false, Map.of()), null, status,
                        declared.traits(null, null, null, weight), List.of()));
    }

    void register(String service, String host, String... tags) {
        register(service, host, 80, InstanceStatus.UP, 1, tags);
    }

    void registerBy(String protocol, String service, String host, Map<String, String> details) {
        ForeignRegistration declared = new ForeignRegistration(service, host, host, 80, List.of(), Map.of());
        catalog.register(APPLICATION, declared.key(NamespaceName.DEFAULT),
                new Registration(declared.endpoint(false, Map.of()), null, InstanceStatus.UP, Traits.NONE, List.of(),
                        declared.origin(protocol, details, Set.of())));
    }

    static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN));
    }

    /** Returns the replies, to which a late one is added. */
    List<byte[]> send(byte[] message, boolean byUdp) {
        List<byte[]> replies = new ArrayList<>();
        server.serve(InetAddress.ofLiteral(from), message, byUdp, replies::add);
        return replies;
    }

    Message ask(Message query, boolean byUdp) throws IOException {
        return new Message(send(query.toWire(), byUdp).getFirst());
    }

    Message ask(String name, int type) throws IOException {
        return ask(query(name, type), true);
    }

    static List<String> answers(Message reply) {
        return reply.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
    }

    @Override
    public void close() {
        local.close();
    }
}
