package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.nacos.NacosPublisher.Edit;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Names of Nacos on their way through publications, imports and exports. */
class NacosNameTest extends ImportFixture {

    private static final List<String> ALIKE = List.of("DEFAULT_GROUP/app.yaml", "DEFAULT_GROUP/app.yml",
            "DEFAULT_GROUP/app", "DEFAULT_GROUP/app.properties",
            "G/x", "DEFAULT_GROUP/G.x", "G/a:b", "G/a-b", "组/订单.yaml", "_/_", "G/" + "x".repeat(200));

    private final NacosItems items = new NacosItems(local.store, new ConfigSecrets(vault));
    private final NacosPublisher publisher = new NacosPublisher(releases, items,
            new NacosBetas(releases, new GrayReleases(local.store, releases,
                    new ChangeSetPublisher(local.store, releases, local.clock),
                    new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry()), local.clock)));

    @Test
    void storedNamesNeverChange() {
        assertThat(name("G/app.yaml").items()).map(ItemName::value).containsExactly("G.app", "G.app.yaml",
                "G.app.yaml-b3807ac0c493a9ed");
        assertThat(name("DEFAULT_GROUP/_a:b").items()).map(ItemName::value).containsExactly("a-b-1dd1a98ddf115aa8");
        assertThat(name("G/" + "x".repeat(128) + "y").labels())
                .isEqualTo(Map.of("nacos/group", "G", "nacos/data-id", "x".repeat(128), "nacos/data-id-rest", "y"));
    }

    @Test
    void namesThatLookAlikeStayApartAlsoInAnExport() {
        ALIKE.parallelStream().forEach(path -> put(path, "of: " + path));
        imports.run(EDITOR, OTHER, export(SHOP), ImportOptions.DEFAULT, (_, _, _) -> {});

        assertAllThere(SHOP);
        assertAllThere(OTHER);
    }

    @Test
    void anImportMeetsWhatClientsHavePublished() {
        List.of("DEFAULT_GROUP/app.yml", "G/x").forEach(path -> put(path, "of: " + path));

        bring(ALIKE.stream().collect(Collectors.toMap(path -> path, path -> "of: " + path)));

        assertAllThere(SHOP);
    }

    @Test
    void anImportKeepsOwnerAndLabels() {
        ItemNotes notes = new ItemNotes(local.store);
        ItemKey item = new ItemKey(SHOP, new ItemName("app"));
        notes.set(EDITOR, item, 0, new ItemDetails(new TreeMap<>(Map.of("team", "a")), "sales", null, 0));

        bring(files("DEFAULT_GROUP/app.yaml", "a: 1"));

        assertThat(notes.get(EDITOR, item).owner()).isEqualTo("sales");
        assertThat(notes.get(EDITOR, item).labels()).containsOnlyKeys("team", "nacos/group", "nacos/data-id");
    }

    @Test
    void anItemWithoutLabelsIsFoundByItsFormat() {
        publish(SHOP, "app", DocumentFormat.YAML, "a: 1");
        Reading reading = read(SHOP);

        assertThat(ALIKE).filteredOn(path -> reading.find(name(path)).isPresent())
                .containsExactly("DEFAULT_GROUP/app.yaml", "DEFAULT_GROUP/app.yml");
        assertThat(reading.names(_ -> true)).containsExactly(name("DEFAULT_GROUP/app.yaml"));
    }

    @Test
    void aRemovedNameKeepsItsHistoryAndEqualContentAddsNothing() {
        put("G/a.yaml", "a: 1");
        publisher.remove(EDITOR, SHOP, name("G/a.yaml"));
        put("G/a.json", "{}");
        put("G/a.yaml", "a: 2");
        put("G/a.yaml", "a: 2");

        assertThat(state(SHOP)).isEqualTo(Map.of("G.a", "YAML a: 2", "G.a.json", "JSON {}"));
        assertThat(release("G.a").entry().version()).isEqualTo(3);
    }

    @Test
    void aMalformedDocumentIsTextButReplacesNoGoodOne() {
        put("G/a.yaml", "a: [");
        assertThat(state(SHOP)).containsEntry("G.a", "TEXT a: [");
        assertThat(read(SHOP).find(name("G/a.yaml")).map(Document::type)).contains(NacosType.YAML);

        put("G/a.yaml", "a: 1");
        assertThatThrownBy(() -> put("G/a.yaml", "a: [")).isInstanceOf(InvalidDocumentException.class);
    }

    @Test
    void oneOfManyWinsByCas() {
        put("G/a", "first");

        assertThat(ALIKE.parallelStream()
                .filter(text -> publisher.publish(EDITOR, SHOP,
                        new Edit(name("G/a"), text, "", "", NacosItems.md5("first"))))
                .toList())
                .containsExactly(release("G.a").content());
    }

    @Test
    void reviewIsNotPassedBy() {
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0,
                new NamespaceRules.ReviewRules(true, 1, false, 0));

        assertThatThrownBy(() -> put("G/a", "a")).isInstanceOf(ReviewRequiredException.class);
    }

    private void assertAllThere(NamespaceName namespace) {
        Reading reading = read(namespace);
        assertThat(state(namespace)).hasSameSizeAs(ALIKE);
        assertThat(reading.names(_ -> true)).map(name -> name.group() + "/" + name.dataId())
                .containsExactlyInAnyOrderElementsOf(ALIKE);
        ALIKE.forEach(path -> assertThat(reading.find(name(path)).map(reading::content)).contains("of: " + path));
    }

    private Reading read(NamespaceName namespace) {
        return items.read(EDITOR, namespace, GrayClient.UNKNOWN).join();
    }

    private void put(String path, String content) {
        assertThat(publisher.publish(EDITOR, SHOP, new Edit(name(path), content, "", "", ""))).isTrue();
    }

    private static NacosName name(String path) {
        String[] parts = path.split("/", 2);
        return new NacosName(parts[0], parts[1]);
    }
}
