package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.config.transfer.ImportReport.Documents;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditSink.AuditChange;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The documents of a preview, and environment-specific marks in exports and copies. */
class ImportPreviewTest extends ImportFixture {
    private static final ImportOptions PREVIEW = ImportOptions.DEFAULT.asPreview();

    @Test
    void returnsTheDocumentsThatDifferWithEverySecretMasked() {
        publish(SHOP, "orders", DocumentFormat.YAML, "a: 1\nkey: '{secret}old'\n");
        publish(SHOP, "same", DocumentFormat.YAML, "a: 1\n");
        publish(OTHER, "orders", DocumentFormat.YAML, "a: 2\nkey: '{secret}new'\n");
        publish(OTHER, "same", DocumentFormat.YAML, "a: 1\n");
        publish(OTHER, "key", DocumentFormat.TEXT, "is {secret}new{/secret}.");
        Caller keyholder = new Caller("keyholder", Role.EDITOR, Caller.Means.TOKEN, "127.0.0.1", null,
                SecretsRight.EVERYWHERE);

        assertThat(imports.copy(keyholder, OTHER, SHOP, PREVIEW, (_, _, _) -> {}).documents()).isEqualTo(Map.of(
                "orders", new Documents("a: 1\nkey: \"{cipher}***\"\n", "a: 2\nkey: \"{cipher}***\"\n"), "key",
                new Documents("", "is {cipher}***{/cipher}.")));
        assertThat(bring(Zips.of(files("odd.yml", "a: &b '{secret}new'\n")), PREVIEW).documents().toString())
                .doesNotContain("new");
    }

    @Test
    void returnsLargeDocumentsOnlyOnRequest() {
        byte[] archive = Zips.of(
                files("large.txt", "x".repeat(ImportPlan.MAX_SHOWN_CHARACTERS + 1), "small.yml", "a: 1\n"));

        assertThat(bring(archive, PREVIEW).documents()).containsOnlyKeys("small");
        assertThat(bring(archive, PREVIEW.withDocumentsOf("large")).documents()).containsOnlyKeys("large");
        assertThat(bring(archive, ImportOptions.DEFAULT).documents()).isEmpty();
    }

    @Test
    void carriesMarksThroughAnExportAndRemovesNone() {
        SpecificProperties specific = new SpecificProperties(local.store);
        ItemKey orders = new ItemKey(SHOP, new ItemName("orders"));
        publish(OTHER, "orders", DocumentFormat.YAML, "a: 1\n");
        publish(SHOP, "orders", DocumentFormat.YAML, "a: 1\n");
        specific.change(EDITOR, new ItemKey(OTHER, orders.name()), List.of("db.url", "map[a \"b\"]"), List.of());
        specific.change(EDITOR, orders, List.of("zone"), List.of());
        AuditContext.Act act = new AuditContext.Act(EDITOR, "config.import", Map.of(), null);

        AuditContext.during(act, () -> bring(export(OTHER), ImportOptions.DEFAULT));

        assertThat(act.changes()).contains(
                new AuditChange("environment-specific properties of shop/orders", "none", "db.url, map[a \"b\"]"));
        assertThat(specific.get(EDITOR, orders)).containsExactly("db.url", "map[a \"b\"]", "zone");
    }

    @Test
    void carriesMarksIntoAChangeSet() {
        SpecificProperties specific = new SpecificProperties(local.store);
        publish(OTHER, "orders", DocumentFormat.YAML, "a: 2\n");
        specific.change(EDITOR, new ItemKey(OTHER, new ItemName("orders")), List.of("db.url"), List.of());

        assertThat(bring(export(OTHER), ImportOptions.DEFAULT.asChangeSet("Import")).changeSet()).isNotNull();

        assertThat(specific.get(EDITOR, new ItemKey(SHOP, new ItemName("orders")))).containsExactly("db.url");
    }
}
