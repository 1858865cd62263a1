package dev.roster.server.config.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.check.CatalogReader.Catalog;
import dev.roster.server.config.check.DescribedProperty.Deprecation;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The properties that an editor offers, and who may see them. */
class CatalogReaderTest {
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final NamespaceName HERE = NamespaceName.DEFAULT;
    private static final String BOOT = """
            {"properties": [
              {"name": "server.port", "type": "java.lang.Integer", "description": "Port.", "defaultValue": 8080},
              {"name": "server.on", "type": "java.lang.Boolean", "description": {"odd": 1}},
              {"name": "server.modes", "type": "java.util.List<a.B$Mode>", "defaultValue": ["x", "y"]},
              {"name": "server.old", "deprecation": {"level": "error", "replacement": "server.on", "reason": "Why."}},
              {"name": "logging.level", "type": "java.util.Map<java.lang.String,java.lang.String>"}],
             "hints": [{"name": "logging.level.keys", "values": [{"value": "root"}]},
              {"name": "logging.level.values", "values": [{"value": "debug"}]}]}""";
    private static final String ENUMS = """
            {"hints": [{"name": "a.B$Mode", "values": [{"value": "x"}, {"value": "y"}]}]}""";

    private final LocalStore local = new LocalStore();
    private final MetadataSupply supply = new MetadataSupply(local.store, local.clock);
    private final ApplicationMetadatas uploads = new ApplicationMetadatas(local.store);
    private final ConfigChecks checks = new ConfigChecks(local.store, SecretVault.closed(local.store, local.clock));

    @AfterEach
    void close() {
        local.close();
    }

    private static String file(String name) {
        return "{\"properties\": [{\"name\": \"%s\", \"description\": \"About %s.\"}]}".formatted(name, name);
    }

    private static void start(MetadataSupply supply, String application, String... files) {
        ApplicationName name = new ApplicationName(HERE, application);
        List<String> missing = supply.offer(ADMIN, name,
                Stream.of(files).map(file -> MetadataSupply.hash(file.getBytes(UTF_8))).toList(), List.of());
        Stream.of(files).map(file -> file.getBytes(UTF_8)).filter(file -> missing.contains(MetadataSupply.hash(file)))
                .forEach(file -> supply.addFile(ADMIN, name, file));
    }

    private static ItemKey item(String name) {
        return new ItemKey(HERE, new ItemName(name));
    }

    private Catalog catalog(String item) {
        return checks.catalog(ADMIN, item(item), List.of());
    }

    private List<String> names(Caller caller, String item, String... readers) {
        return checks.catalog(caller, item(item), List.of(readers)).properties().stream().map(DescribedProperty::name)
                .toList();
    }

    @Test
    void describesSuppliedProperties() {
        start(supply, "orders", BOOT, ENUMS);
        List<String> none = List.of();

        assertThat(catalog("orders-prod")).isEqualTo(new Catalog(List.of(
                new DescribedProperty("logging.level", "java.util.Map<java.lang.String,java.lang.String>", null, null,
                        null, List.of("debug"), true, List.of("root")),
                new DescribedProperty("server.modes", "java.util.List<a.B$Mode>", "x,y", null, null, List.of("x", "y"),
                        false, none),
                new DescribedProperty("server.old", null, null, null, new Deprecation(true, "server.on", "Why."), none,
                        false, none),
                new DescribedProperty("server.on", "java.lang.Boolean", null, null, null, List.of("true", "false"),
                        false, none),
                new DescribedProperty("server.port", "java.lang.Integer", "8080", "Port.", null, none, false, none)),
                true));
    }

    @Test
    void offersThePropertiesOfTheApplicationsThatReadAnItem() {
        start(supply, "orders", file("orders.a"));
        uploads.set(ADMIN, HERE, "stock", file("stock.a"), false, false);

        assertThat(names(ADMIN, "application-prod")).containsExactly("orders.a", "stock.a");
        assertThat(names(ADMIN, "database")).isEmpty();
        assertThat(names(ADMIN, "database", "stock", "no such/application")).containsExactly("stock.a");
    }

    @Test
    void showsNothingOfMetadataThatTheCallerMayNotRead() {
        start(supply, "orders", BOOT);
        Caller team = Callers.reading(Kind.ITEMS, "orders-prod");
        Publication typo = new Publication(DocumentFormat.PROPERTIES, "server.prot=1", null);

        assertThat(names(team, "orders-prod", "orders")).isEmpty();
        assertThat(names(Callers.reading(Kind.ITEMS, "application"), "application")).isEmpty();
        assertThatThrownBy(() -> names(team, "orders")).isInstanceOf(ForbiddenException.class);
        ItemReaders noReaders = new ItemReaders(List.of(), false, () -> true, _ -> Optional.empty());
        assertThat(checks.check(team, item("orders-prod"), typo, noReaders).findings()).isEmpty();

        supply.setRefuses(ADMIN, new ApplicationName(HERE, "orders"), true);
        assertThat(checks.check(team, item("orders-prod"), typo, noReaders).findings()).singleElement().asString()
                .contains("server.prot is unknown").doesNotContain("server.port");
    }

    @Test
    void prefersTheSchemaAndFollowsItsReferences() {
        start(supply, "orders", BOOT);
        new ItemSchemas(local.store).set(ADMIN, HERE, "orders", 0, """
                {"$defs": {"node": {"properties": {"mode": {"enum": ["a", 1]}, "next": {"$ref": "#/$defs/node"}}}},
                 "allOf": [{"properties": {"server": {"properties": {"port": {"description": "Ours."}, "no": false}}}}],
                 "properties": {"tree": {"$ref": "#/$defs/node"},
                   "flags": {"additionalProperties": {"type": "boolean"}, "deprecated": true}}}""");

        assertThat(catalog("orders").properties())
                .filteredOn(one -> one.name().matches("tree.*|flags|server.(port|no)"))
                .extracting(one -> one.name() + " " + one.description() + " " + one.defaultValue() + " " + one.values()
                        + " " + one.map() + " " + (one.deprecation() != null))
                .containsExactly("flags null null [true, false] true true", "server.port Ours. 8080 [] false false",
                        "tree.mode null null [a, 1] false false");
    }

    @Test
    void stopsAtASchemaThatExpandsExponentially() {
        String levels = IntStream.range(0, 40).mapToObj(i -> """
                "d%d": {"properties": {"a": {"$ref": "#/$defs/d%d"}, "b": {"$ref": "#/$defs/d%<d"}}}"""
                .formatted(i, i + 1)).collect(Collectors.joining(","));

        assertThat(SchemaProperties.read("{\"$ref\": \"#/$defs/d0\", \"$defs\": {" + levels + "}}", _ -> true))
                .isFalse();
    }

    @Test
    void appendsDescriptionsAndIgnoresThoseOfAnUploadThatAnOlderMemberReplaced() {
        uploads.set(ADMIN, HERE, "orders", file("a"), false, false);
        uploads.set(ADMIN, HERE, "orders", file("b"), true, false);
        assertThat(catalog("orders").properties()).extracting(DescribedProperty::description)
                .containsExactly("About a.", "About b.");

        Value upload = local.store.view().find(CheckKeys.metadata(HERE, "orders")).orElseThrow().value();
        Outcome.await(local.store.commit(Txn.of(new PutKey(CheckKeys.metadata(HERE, "orders"), upload))));

        assertThat(catalog("orders").properties()).extracting(DescribedProperty::description).containsOnlyNulls();
        assertThat(catalog("orders").complete()).isFalse();
        uploads.remove(ADMIN, HERE, "orders");
        assertThat(local.store.view().find(CheckKeys.uploadDescriptions(HERE, "orders"))).isEmpty();
    }

    @Test
    void storesDescriptionsOnlyWhileThereIsRoomAndAsksForThemLater() {
        start(new MetadataSupply(local.store, local.clock, 100_000, 100_000), "orders", file("a"));
        assertThat(names(ADMIN, "orders")).containsExactly("a");
        assertThat(catalog("orders").complete()).isFalse();

        start(supply, "orders", file("a"));

        assertThat(catalog("orders").properties().getFirst().description()).isEqualTo("About a.");
    }

    @Test
    void dropsTextsThatAreTooLargeAndKeepsTheProperties() {
        Random random = new Random(1);
        byte[] noise = new byte[500];
        start(supply, "orders", IntStream.range(0, 1100).mapToObj(i -> {
            random.nextBytes(noise);
            return "{\"name\":\"a.p" + i + "\",\"description\":\"" + HexFormat.of().formatHex(noise) + "\"}";
        }).collect(Collectors.joining(",", "{\"properties\":[", "]}")));

        assertThat(catalog("orders").properties()).hasSize(1100).allMatch(one -> one.description() == null);
        assertThat(catalog("orders").complete()).isFalse();
    }
}
