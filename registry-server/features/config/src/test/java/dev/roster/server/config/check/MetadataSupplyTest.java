package dev.roster.server.config.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.MetadataSupply.BuildSummary;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Applications;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What applications supply: how it is stored, and what it finds. */
class MetadataSupplyTest {
    private static final Caller APP = Callers.of(Role.APPLICATION);
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final ApplicationName ORDERS = new ApplicationName(SHOP, "orders");
    private static final ApplicationName STOCK = new ApplicationName(SHOP, "stock");
    private static final String BOOT = """
            {"properties": [{"name": "server.port", "type": "java.lang.Integer", "description": "Port."},
              {"name": "server.old", "type": "java.lang.String", "deprecation": {"level": "error"}},
              {"name": "server.pojo", "type": "com.example.Pojo"},
              {"name": "logging.level", "type": "java.util.Map<java.lang.String,java.lang.String>"}]}""";

    private final LocalStore local = new LocalStore();
    private final MetadataSupply supply = new MetadataSupply(local.store, local.clock);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());

    @AfterEach
    void close() {
        local.close();
    }

    private static String file(String name, String type) {
        return "{\"properties\": [{\"name\": \"%s\", \"type\": \"java.lang.%s\"}]}".formatted(name, type);
    }

    private static String hash(String file) {
        return MetadataSupply.hash(file.getBytes(UTF_8));
    }

    /** Does what a starting instance does, and returns how many files it had to send. */
    private static int start(MetadataSupply supply, ApplicationName application, List<String> names, String... files) {
        List<String> missing = supply.offer(APP, application, Stream.of(files).map(one -> hash(one)).toList(), names);
        Stream.of(files).filter(one -> missing.contains(hash(one)))
                .forEach(one -> supply.addFile(APP, application, one.getBytes(UTF_8)));
        return missing.size();
    }

    private int start(ApplicationName application, String... files) {
        return start(supply, application, List.of(), files);
    }

    private List<String> check(String item, String properties) {
        return ConfigChecks.of(local.store.view()).check(SHOP, item, DocumentFormat.PROPERTIES, properties).stream()
                .map(one -> one.kind() + " " + one.path()).toList();
    }

    private void publish(String item, String properties) {
        releases.publish(EDITOR, new ItemKey(SHOP, new ItemName(item)),
                new Publication(DocumentFormat.PROPERTIES, properties, null), new Expectation.Absent());
    }

    private boolean isStored(String file) {
        return local.store.view().find(CheckKeys.file(SHOP, hash(file))).isPresent();
    }

    @Test
    void findsMistakesInTheItemsOfTheApplicationOnly() {
        start(ORDERS, BOOT);
        new Applications(local.store, new SecureRandom(), local.clock).put(ADMIN,
                new ApplicationName(SHOP, "orders-api"), null);
        String wrong = "server.prot=1\nserver.port=many\nserver.old=1";

        assertThat(List.of("orders", "orders-eu-prod")).allSatisfy(item -> assertThat(check(item, wrong))
                .containsExactly("UNKNOWN server.prot", "WRONG_TYPE server.port", "REMOVED server.old"));
        assertThat(List.of("stock", "application", "orders-api", "orders-api-prod"))
                .allSatisfy(item -> assertThat(check(item, wrong)).isEmpty());
    }

    @Test
    void callsNoWorkingPropertyUnknown() {
        start(supply, ORDERS, List.of("server.by-value", "server.below.*", "invoice.footer"), BOOT);
        publish("orders", "url=${server.of-base}");
        publish("application-prod", "url=${server.of-shared:1}");
        publish("stock", "url=${server.of-another}");

        assertThat(check("orders-prod", """
                server.byValue=1
                server.below.a.b=1
                invoice.header=1
                logging.level.com.example=debug
                logging.level[com.example.Some_Class]=debug
                server.pojo.size=1
                server.here=1
                server.regions.eu=1
                url=${server.here}/${server.regions.${region}}
                server.of-base=1
                server.of-shared=1
                server.of-another=1
                """)).containsExactly("UNKNOWN server.of-another");
    }

    @Test
    void suggestsFewerNamesTheMoreThereAreToCompare() {
        String tail = "x".repeat(243);
        start(ORDERS, IntStream.range(1000, 5000).mapToObj(i -> "{\"name\":\"a." + i + tail + "y\"}")
                .collect(Collectors.joining(",", "{\"properties\":[", "]}")));
        String document = IntStream.range(1000, 1020).mapToObj(i -> "a." + i + tail + "z=1")
                .collect(Collectors.joining("\n"));

        List<CheckFinding> findings = ConfigChecks.of(local.store.view()).check(SHOP, "orders",
                DocumentFormat.PROPERTIES, document);

        assertThat(findings).hasSize(20);
        assertThat(findings.getFirst().expected()).isEqualTo("perhaps a.1000" + tail + "y");
        assertThat(findings.getLast().expected()).isEqualTo("a property of the application");
    }

    @Test
    void callsNothingUnknownWhileAFileIsMissing() {
        String own = file("server.own", "String");
        supply.offer(APP, ORDERS, List.of(hash(BOOT), hash(own)), List.of());
        supply.addFile(APP, ORDERS, BOOT.getBytes(UTF_8));

        assertThat(check("orders", "server.own=1\nserver.port=x")).containsExactly("WRONG_TYPE server.port");
        assertThat(supply.get(APP, ORDERS).builds().getFirst().missingFiles()).isOne();
    }

    @Test
    void acceptsWhatWorksInOneOfTheBuilds() {
        start(ORDERS, BOOT, file("orders.limit", "String"), file("orders.former", "String"));
        start(ORDERS, BOOT, file("orders.limit", "Integer"));

        assertThat(check("orders", "orders.limit=many\norders.former=1\norders.never=1"))
                .containsExactly("UNKNOWN orders.never");
    }

    @Test
    void onlyWarnsUnlessAnAdminSaysOtherwise() {
        start(ORDERS, BOOT);
        publish("orders-a", "server.prot=1");
        assertThatThrownBy(() -> supply.setRefuses(EDITOR, ORDERS, true)).isInstanceOf(ForbiddenException.class);

        supply.setRefuses(ADMIN, ORDERS, true);
        start(ORDERS, BOOT, file("orders.new", "String"));

        assertThatThrownBy(() -> publish("orders-b", "server.prot=1")).hasMessageContaining("server.prot is unknown");
        assertThatThrownBy(() -> supply.remove(EDITOR, ORDERS)).isInstanceOf(ForbiddenException.class);
        supply.remove(ADMIN, ORDERS);
        publish("orders-b", "server.prot=1");
    }

    @Test
    void neitherOverridesUploadedMetadataNorSharesItsPowerToReject() {
        new ApplicationMetadatas(local.store).set(EDITOR, SHOP, "orders", file("orders.limit", "Integer"), false, true);
        start(supply, ORDERS, List.of("orders.by-value"), BOOT, file("orders.limit", "String"));

        publish("orders-a", "server.prot=1\nserver.port=x\norders.by-value=1");
        assertThatThrownBy(() -> publish("orders-b", "orders.limit=x")).hasMessageContaining("has a wrong value");
        assertThatThrownBy(() -> publish("orders-b", "orders.limti=1")).hasMessageContaining("is unknown");
    }

    @Test
    void writesOnlyWhatIsNewHoweverManyInstancesStart() {
        start(supply, ORDERS, List.of("a.b"), BOOT);
        start(supply, ORDERS, List.of("a.c"), BOOT);
        long revision = local.revision();

        IntStream.range(0, 1000).parallel().forEach(i -> {
            assertThat(start(supply, ORDERS, List.of(i % 2 == 0 ? "a.b" : "a.c"), BOOT)).isZero();
            supply.addFile(APP, ORDERS, BOOT.getBytes(UTF_8));
        });

        assertThat(local.revision()).isEqualTo(revision);
        assertThat(supply.get(APP, ORDERS).builds()).singleElement().extracting(BuildSummary::names).isEqualTo(2);
    }

    @Test
    void storesAFileOnceInANamespaceUntilNoBuildNamesIt() {
        String first = file("orders.a0", "String");
        assertThat(start(ORDERS, BOOT, first)).isEqualTo(2);
        assertThat(start(STOCK, BOOT)).isZero();
        assertThat(start(new ApplicationName(new NamespaceName("other"), "orders"), BOOT)).isOne();

        for (int i = 1; i <= SuppliedBuilds.MAX_BUILDS; i++) {
            assertThat(isStored(first)).isTrue();
            start(ORDERS, file("orders.a" + i, "String"));
        }
        assertThat(isStored(first)).isFalse();
        assertThat(isStored(BOOT)).isTrue();

        supply.remove(EDITOR, ORDERS);
        supply.remove(EDITOR, STOCK);
        assertThat(local.store.view().count(CheckKeys.supplied(SHOP))).isZero();
    }

    @Test
    void staysWithinTheQuotasOfNamespaceAndCluster() {
        MetadataSupply small = new MetadataSupply(local.store, local.clock, 3000, 4000);
        start(small, ORDERS, List.of(), BOOT);

        assertThatThrownBy(() -> start(small, STOCK, List.of(), BOOT)).isInstanceOf(MetadataSupplyException.class)
                .hasMessageContaining("3000 bytes of namespace shop");
        ApplicationName elsewhere = new ApplicationName(new NamespaceName("other"), "orders");
        assertThatThrownBy(() -> start(small, elsewhere, List.of(), BOOT))
                .hasMessageContaining("4000 bytes of the cluster");
        small.remove(EDITOR, ORDERS);
        assertThat(start(small, elsewhere, List.of(), BOOT)).isOne();
    }

    @Test
    void rejectsInvalidInput() {
        String large = IntStream.range(0, 11_000).mapToObj(i -> "{\"name\":\"a.p" + i + "\"}")
                .collect(Collectors.joining(",", "{\"properties\":[", "]}"));
        List<String> hashes = List.of(hash(BOOT));
        List<ThrowingCallable> calls = List.of(() -> supply.addFile(APP, ORDERS, BOOT.getBytes(UTF_8)),
                () -> start(ORDERS), () -> start(ORDERS, "[]"), () -> start(ORDERS, file("a\\n", "String")),
                () -> start(ORDERS, large, large + " "), () -> supply.offer(APP, ORDERS, List.of("x"), List.of()),
                () -> supply.offer(APP, ORDERS, Collections.nCopies(201, hash(BOOT)), List.of()),
                () -> supply.offer(APP, ORDERS, hashes, Collections.singletonList(null)),
                () -> supply.offer(APP, ORDERS, hashes, Collections.nCopies(1000, "a".repeat(200))),
                () -> start(new ApplicationName(SHOP, "application"), BOOT));

        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(InvalidArgumentException.class));
    }

    @Test
    void readsTheStoredFormsOfVersionOne() {
        MetadataFile file = MetadataFile
                .read(Value.of(HexFormat.of().parseHex("01021a15789c63644ed44b62640c616460644c06000c1b01b2")));
        SuppliedBuilds builds = SuppliedBuilds
                .read(Value.of(HexFormat.of().parseHex("0101010200026d6501026162020c0e789c636464aed0ab0400025a0125")));

        assertThat(file.count()).isOne();
        assertThat(file.properties()).containsExactly(new CheckedProperty("a.b", "T", true, false, "c"));
        assertThat(builds.refuses()).isTrue();
        assertThat(builds.builds()).singleElement().satisfies(build -> {
            assertThat(List.of(build.at(), build.by(), build.files(), build.nameCount()))
                    .containsExactly(Instant.ofEpochSecond(1), "me", List.of("ab"), 1);
            assertThat(build.names()).containsExactly("x.y");
        });
    }
}
