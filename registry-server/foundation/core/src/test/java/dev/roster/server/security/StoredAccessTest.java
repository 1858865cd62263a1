package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.migration.Migrations;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A backup of data version 2, the first with grants: what people, groups, applications and tokens may do by it is read for ever. The file
 * stays as it is; a later version gets one of its own. {@code -Droster.stored.record=true} writes it.
 */
class StoredAccessTest {

    private static final String SAMPLE = "/released/access-data-version-2.roster";

    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final NamespaceName STOCK = new NamespaceName("stock");
    private static final UserName EVE = new UserName("eve");
    private static final UserName TEAM = new UserName("team");
    private static final ApplicationName ORDERS = new ApplicationName(SHOP, "orders");

    /** Where the sample says the secrets of its tokens. */
    private static final String SECRETS = "sample/";

    private final SecurityFixture fixture = new SecurityFixture();

    @BeforeAll
    static void record() throws IOException {
        if (Boolean.getBoolean("roster.stored.record")) {
            SecurityFixture of = new SecurityFixture();
            fill(of);
            ReadView view = of.store.view();
            try (DataOutputStream file = new DataOutputStream(
                    Files.newOutputStream(Path.of("src/test/resources" + SAMPLE)))) {
                BackupWriter.write(file, new BackupHeader("sample", view.revision(), of.instant()),
                        of.store.dataVersion(), view, of.store.leases(), Key.of("restore/"));
            }
        }
    }

    private static void fill(SecurityFixture of) {
        of.user("eve", Role.NONE);
        Groups groups = new Groups(of.store, of);
        groups.put(ADMIN, TEAM, Role.READER, new TreeSet<>(List.of(EVE)));
        Grants grants = new Grants(of.store, of);
        grants.put(ADMIN, SHOP, Grantee.of(EVE), List.of(Grant.parse("editor items/orders-*")), null);
        grants.put(ADMIN, STOCK, Grantee.ofGroup(TEAM), List.of(Grant.parse("application services")), null);
        Applications applications = new Applications(of.store, of.random, of);
        applications.put(ADMIN, ORDERS, List.of("prod"));
        Duration year = Duration.ofDays(366);
        keep(of, "application", applications.issue(ADMIN, ORDERS, "production", year, false, year).secret());
        keep(of, "limited", of.tokens.issue(of.logIn("eve", PASSWORD), "one item", null, year, SecretsRight.NONE,
                new TreeMap<>(Map.of(SHOP, List.of(Grant.parse("reader items/orders-eu"))))).secret());
        TokenUses uses = new TokenUses(of.store, of);
        uses.note(of.show(secret(of, "limited")), Role.READER, SHOP);
        uses.store();
        new Quotas(of.store).set(ADMIN, SHOP, new NamespaceQuota(10, 20, 30, 40));
    }

    private static void keep(SecurityFixture of, String name, String secret) {
        Outcome.await(of.store.commit(Txn.of(new PutKey(Key.of(SECRETS + name), Value.of(secret)))));
    }

    private static String secret(SecurityFixture of, String name) {
        return of.store.view().find(Key.of(SECRETS + name)).orElseThrow().value().utf8();
    }

    @BeforeEach
    void restore() throws IOException {
        Outcome.await(fixture.store.agreeOn(DataVersion.NEWEST));
        try (InputStream sample = Objects.requireNonNull(getClass().getResourceAsStream(SAMPLE), SAMPLE)) {
            Value whole = Value.of(sample.readAllBytes());
            Outcome.await(fixture.store.commit(Txn.of(new PutKey(Key.of("restore/part/1"), whole))));
        }
        Outcome.await(fixture.store.restore(
                new Restore(Key.of("restore/part/"), true, new PutKey(Key.of("restore/done"), Value.of("1")))));
    }

    @Test
    void letsEverybodyDoWhatTheyMight() {
        Caller eve = fixture.logIn("eve", PASSWORD);
        assertThat(eve.may(Role.EDITOR, AccessScope.of(Kind.ITEMS, SHOP, "orders-eu"))).isTrue();
        assertThat(eve.may(Role.EDITOR, AccessScope.of(Kind.ITEMS, SHOP, "orders"))).isFalse();
        assertThat(eve.may(Role.APPLICATION, AccessScope.of(Kind.SERVICES, STOCK, "any"))).as("by the group").isTrue();
        assertThat(eve.may(Role.APPLICATION, AccessScope.of(Kind.SERVICES, SHOP, "any"))).isFalse();
        assertThat(eve.may(Role.READER, AccessScope.EVERYWHERE)).as("by the group").isTrue();

        Caller limited = fixture.show(secret(fixture, "limited"));
        assertThat(limited.may(Role.READER, AccessScope.of(Kind.ITEMS, SHOP, "orders-eu"))).isTrue();
        assertThat(limited.may(Role.EDITOR, AccessScope.of(Kind.ITEMS, SHOP, "orders-eu"))).isFalse();
        assertThat(limited.may(Role.READER, AccessScope.of(Kind.ITEMS, SHOP, "orders-us"))).isFalse();

        Caller orders = fixture.show(secret(fixture, "application"));
        assertThat(orders.name()).isEqualTo("shop:orders");
        assertThat(orders.may(Role.READER, AccessScope.of(Kind.ITEMS, SHOP, "orders-prod"))).isTrue();
        assertThat(orders.may(Role.READER, AccessScope.of(Kind.ITEMS, SHOP, "payments"))).isFalse();
    }

    @Test
    void keepsWhatIsKnownOfTokensAndNamespaces() {
        TokenId limited = Objects.requireNonNull(fixture.show(secret(fixture, "limited")).token());
        assertThat(new TokenUses(fixture.store, fixture).find(limited).orElseThrow().namespaces())
                .containsExactly(SHOP);
        assertThat(new Quotas(fixture.store).of(SHOP)).isEqualTo(new NamespaceQuota(10, 20, 30, 40));

        Applications applications = new Applications(fixture.store, fixture.random, fixture);
        fixture.advance(Duration.ofDays(1));
        String next = applications.renew(fixture.show(secret(fixture, "application"))).secret();
        assertThat(fixture.show(next).name()).isEqualTo("shop:orders");
    }

    @Test
    void aGroupHasFormat2OnlyWithARightToReadSecrets() {
        SecurityFixture of = new SecurityFixture();
        Groups groups = new Groups(of.store, of);
        groups.put(ADMIN, TEAM, Role.READER, null);
        KeyValue plain = of.store.view().find(StoredGroup.key(TEAM)).orElseThrow();
        groups.put(ADMIN, TEAM, null, null, null, SecretsRight.of(Set.of(STOCK)));
        KeyValue stored = of.store.view().find(StoredGroup.key(TEAM)).orElseThrow();

        assertThat(HexFormat.of().formatHex(stored.value().toBytes()))
                .isEqualTo("020652454144455200c0ae8bb00d0000010573746f636b");
        assertThat(StoredGroup.of(stored).group().secrets().namespaces()).containsExactly(STOCK);
        assertThat(Migrations.hasNewFormat(stored.key(), stored.value())).isTrue();
        assertThat(Migrations.hasNewFormat(plain.key(), plain.value())).isFalse();
    }
}
