package dev.roster.server.curator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.znodes.Access;
import dev.roster.server.kv.znodes.Acl;
import dev.roster.server.kv.znodes.Change;
import dev.roster.server.kv.znodes.Session;
import dev.roster.server.kv.znodes.Znode;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a store in memory and the thread of the test. */
@Timeout(60)
class DiscoveryMirrorTest {

    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final Caller ADMIN = new Caller("admin", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
    private static final DiscoveryRoots ROOTS = new DiscoveryRoots(SHOP, List.of("/services", "/shop/services"),
            List.of("/dubbo"));
    private static final String PATH = "/services/orders/a";
    private static final InstanceKey KEY = new Announcement(PATH).key(SHOP);
    private static final String PLAIN = """
            {"name":"orders","id":"a","address":"10.0.0.1","port":80,"sslPort":null,"payload":null}""";

    private final MovableClock clock = new MovableClock();
    private final Random random = new Random(1);
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Store store = new ReplicatedStore(new LocalReplicator(Runnable::run, clock), _ -> {});
    private final KeyQuota quota = new KeyQuota(store);
    private final Scans scans = new Scans(Runnable::run);
    private final Znodes znodes = new Znodes(SHOP,
            new Znodes.Parts(store, quota, new KeyLeases(store, quota, scans, random::nextLong), scans,
                    random::nextLong, clock, Runnable::run, meters),
            ROOTS, 10_000);
    private final ServiceCatalog catalog = new ServiceCatalog(store, clock, random);
    private final Session session = znodes.sessions().begin(ADMIN, znodes.sessions().draw(), Duration.ofHours(1))
            .join();
    private DiscoveryMirror mirror = new DiscoveryMirror(store, znodes, ROOTS, catalog, Runnable::run, meters);

    @BeforeEach
    void announceOne() {
        AuditContext.beginWithoutEntry();
        Stream.of("/services", "/services/orders", PATH).forEach(this::create);
        assertThat(mirrored()).containsExactly("orders/a 10.0.0.1:80 UP");
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    @Test
    void followsAZnodeOfSpringCloudAndThenRests() {
        set(ADMIN, """
                {"name":"billing","id":"z","address":"10.0.0.2","port":80,"sslPort":443,
                 "payload":{"@class":"org.springframework.cloud.zookeeper.discovery.ZookeeperInstance",
                            "metadata":{"instance_status":"OUT_OF_SERVICE","zone":"east","none":null}}}""");
        assertThat(mirrored()).containsExactly("orders/a 10.0.0.2:443 OUT_OF_SERVICE");
        Registration copy = catalog.getInstance(ADMIN, KEY).registration();
        assertThat(copy.endpoint()).isEqualTo(new Endpoint("10.0.0.2", 443, true, Map.of("plain", 80)));
        assertThat(copy.traits().zone()).isEqualTo("east");

        Revision settled = store.view().revision();
        mirror.reconcile();
        assertThat(store.view().revision()).isEqualTo(settled);

        write(ADMIN, new Change.Delete(PATH, -1));
        assertThat(mirrored()).isEmpty();
    }

    @Test
    void takesADisabledInstanceOutOfService() {
        set(ADMIN, PLAIN.replace("}", ",\"enabled\":false}"));

        assertThat(mirrored()).containsExactly("orders/a 10.0.0.1:80 OUT_OF_SERVICE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[1]", "null", "{\"address\":null}", "{\"address\":{}}",
            "{\"address\":\"a\",\"port\":70000}"})
    void skipsOtherData(String data) {
        set(ADMIN, data);
        create("/services/orders/b");

        assertThat(mirrored()).containsExactly("orders/b 10.0.0.1:80 UP");
        assertThat(skipped("invalid")).isPositive();
    }

    @Test
    void registersNothingForSomebodyWhoMayOnlyWriteKeys() {
        Rights keys = Rights.of(Role.NONE,
                Map.of(SHOP, List.of(new Grant(Role.APPLICATION, AccessScope.Kind.KV, null))));
        set(new Caller("keys", keys, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0), PLAIN);

        assertThat(mirrored()).isEmpty();
        assertThat(skipped("forbidden")).isPositive();
    }

    @Test
    void leavesAnInstanceOfAnotherOriginAloneAndWaitsForItsId() {
        catalog.register(ADMIN, KEY, new Registration("other", 81, false, Duration.ofHours(1), null, Map.of()));
        write(ADMIN, new Change.Delete(PATH, -1));
        assertThat(mirrored()).containsExactly("orders/a other:81 UP");
        create(PATH);
        assertThat(mirrored()).containsExactly("orders/a other:81 UP");

        catalog.deregister(ADMIN, KEY);
        IntStream.range(0, 5).forEach(_ -> mirror.reconcile());
        assertThat(mirrored()).containsExactly("orders/a 10.0.0.1:80 UP");
    }

    @Test
    void undoesLateWritesOfAFormerLeader() {
        Registration copy = catalog.getInstance(ADMIN, KEY).registration();
        catalog.deregister(ADMIN, KEY);
        assertThat(mirrored()).hasSize(1);

        write(ADMIN, new Change.Delete(PATH, -1));
        assertThat(mirrored()).isEmpty();
        catalog.register(ADMIN, KEY, copy);
        assertThat(mirrored()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void catchesUpWithoutHistory(boolean ledMeanwhile) {
        write(ADMIN, new Change.Delete(PATH, -1));
        IntStream.range(0, 130).forEach(i -> create("/services/orders/" + i));
        store.compact(new Compact(store.view().revision())).join();
        if (ledMeanwhile) {
            mirror.reconcile();
        } else {
            mirror.reset();
        }

        assertThat(mirrored()).hasSize(130).noneMatch(one -> one.startsWith("orders/a"));
    }

    @Test
    void showsOnlyWhatLiesTwoLevelsBelowARoot() {
        Stream.of(PATH + "/deeper", "/shop", "/shop/services", "/shop/services/till", "/shop/services/till/b")
                .forEach(this::create);
        assertThat(mirrored()).containsExactly("orders/a 10.0.0.1:80 UP", "till/b 10.0.0.1:80 UP");

        mirror = new DiscoveryMirror(store, znodes, new DiscoveryRoots(SHOP, List.of(), List.of()), catalog,
                Runnable::run,
                meters);
        assertThat(mirrored()).isEmpty();
        assertThatThrownBy(() -> new DiscoveryRoots(SHOP, List.of("services"), List.of()))
                .hasMessageContaining("discovery-roots");
    }

    @Test
    void mirrorsTheProvidersOfADubboInterfaceAndNothingElseOfIt() {
        String base = "/dubbo/com.example.Orders";
        String url = URLEncoder.encode(
                "tri://me:hush@127.0.0.1:50051/com.example.Orders?version=2.0.0&token=hush&weight=50&methods=a,b&x={ }",
                StandardCharsets.UTF_8);
        String provider = base + "/providers/" + url;
        Stream.of("/dubbo", base, base + "/providers", provider, base + "/providers/tri%3A%2F%2F%zz",
                base + "/consumers",
                base + "/consumers/" + url, "/dubbo/mapping", "/dubbo/mapping/com.example.Orders")
                .forEach(this::create);

        assertThat(mirrored()).hasSize(2).first().asString()
                .matches("com.example.Orders/127.0.0.1:50051-\\w{8} 127.0.0.1:50051 UP");
        var traits = catalog.getInstance(ADMIN, new Announcement(provider).key(SHOP)).registration().traits();
        assertThat(catalog.getInstance(ADMIN, new Announcement(provider).key(SHOP)).toString()).contains("token")
                .doesNotContain("hush");
        mirror.reset();
        assertThat(mirrored()).hasSize(2);
        assertThat(traits.version()).isEqualTo("2.0.0");
        assertThat(traits.weight()).isEqualTo(0.5);
        assertThat(traits.metadata()).containsEntry("protocol", "tri").containsEntry("methods", "a,b");
        assertThat(skipped("invalid")).isEqualTo(2);
        assertThat(ROOTS.vouches(new Caller("reader", Role.READER, Caller.Means.TOKEN, "127.0.0.1", null), provider))
                .isFalse();

        write(ADMIN, new Change.Delete(provider, -1));
        assertThat(mirrored()).containsExactly("orders/a 10.0.0.1:80 UP");
    }

    private List<String> mirrored() {
        mirror.reconcile();
        return new RegistryView(store.view()).instances(SHOP, _ -> true, 1000).stream().map(instance -> {
            ForeignRegistration said = ForeignRegistration.of(instance);
            return "%s/%s %s:%d %s".formatted(said.service(), said.id(), said.host(), said.port(), instance.status());
        }).toList();
    }

    private double skipped(String cause) {
        return meters.counter("roster.zookeeper.discovery.skipped", "cause", cause).count();
    }

    private void create(String path) {
        write(ADMIN, new Change.Create(path, Value.of(PLAIN).asBuffer(), Acl.OPEN, Znode.Kind.PERSISTENT, false, 0));
    }

    private void set(Caller writer, String data) {
        write(writer, new Change.SetData(PATH, Value.of(data).asBuffer(), -1));
    }

    private void write(Caller writer, Change change) {
        znodes.write(session, new Access(writer, List.of(), false), List.of(change)).join();
    }
}
