package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyGrantsTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");

    private final SecurityFixture fixture = new SecurityFixture();
    private final Grants grants = new Grants(fixture.store, fixture);

    @ParameterizedTest
    @CsvSource({"/app/*, /app/*", "a b, a%20b", "é*, %C3%A9*", "%2a, %2A", "%41%ff*, A%FF*", "%00*, %00*",
            "100%25, 100%25"})
    void writesEachNameInOneWay(String given, String written) {
        Grant grant = new Grant(Role.READER, Kind.KV, given);

        assertThat(grant).hasToString("reader kv/" + written).isEqualTo(Grant.parse(grant.toString()));
        assertThat(Grant.onKeys(Role.READER, grant.keys().orElseThrow())).contains(grant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "/a/*/b", "a**", "100%", "%2*", "%zz", "\uD800"})
    void refusesWhatNamesNoKey(String name) {
        assertThatExceptionOfType(InvalidArgumentException.class)
                .isThrownBy(() -> new Grant(Role.READER, Kind.KV, name))
                .withMessageContaining("write %2A for a * in a key");
    }

    @Test
    void boundsANameAsItIsWritten() {
        assertThat(new Grant(Role.READER, Kind.KV, "a".repeat(512) + "*").name()).hasSize(513);
        assertThatExceptionOfType(InvalidArgumentException.class)
                .isThrownBy(() -> new Grant(Role.READER, Kind.KV, " ".repeat(171)));
    }

    @Test
    void keepsKeysAndLocksApart() {
        assertThat(eveWith("editor keys").mayKeys(Role.READER, SHOP, KeyRange.prefix("a"))).isFalse();
        assertThat(eveWith("editor kv").may(Role.READER, AccessScope.of(Kind.KEYS, SHOP, "a"))).isFalse();
    }

    @Test
    void aRoleInANamespaceReachesItsKeysAlone() {
        Caller eve = eveWith("reader");

        assertThat(eve.mayKeys(Role.READER, SHOP, KeyRange.ALL)).isTrue();
        assertThat(eve.mayKeys(Role.APPLICATION, SHOP, KeyRange.prefix("a"))).isFalse();
        assertThat(eve.mayKeys(Role.READER, new NamespaceName("stock"), KeyRange.prefix("a"))).isFalse();
    }

    @Test
    void namesWhatIsMissingAndWhatHasAllowed() {
        Caller eve = eveWith("reader kv/a*", "editor kv/b*", "reader kv/x");
        KeyRange both = new KeyRange(Key.of("a"), Key.of("c"));
        AuditContext.Act act = new AuditContext.Act(eve, "key.read", Map.of(), null);

        assertThat(AuditContext.during(act, () -> {
            eve.requireKeys(Role.READER, SHOP, both);
            return String.valueOf(act.allowedBy());
        })).isEqualTo("editor kv/b* in shop, reader kv/a* in shop");
        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> eve.requireKeys(Role.EDITOR, SHOP, both))
                .withMessageStartingWith("role editor is needed on kv/a up to c in namespace shop");
    }

    @Test
    void aKeyThatEndsWithAStarGivesNoPrefix() {
        Caller eve = eveWith("reader kv/a%2A");

        assertThat(eve.mayKeys(Role.READER, SHOP, KeyRange.of(Key.of("a*")))).isTrue();
        assertThat(eve.mayKeys(Role.READER, SHOP, KeyRange.of(Key.of("ab")))).isFalse();
        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> limited(eve, "reader kv/a*"));
    }

    @Test
    void tellsWhoMayReadAKeyHoweverItIsWritten() {
        eveWith("reader kv/é/*");

        assertThat(grants.whoMay(ADMIN, Role.READER, SHOP, AccessScope.of(Kind.KV, SHOP, "é/a b"), 10))
                .extracting(Grants.Allowed::by).containsExactly("reader kv/%C3%A9/*");
    }

    @Test
    void aTokenCanBeLimitedToKeys() {
        Caller token = limited(eveWith("editor"), "reader kv//app/*");

        assertThat(token.allowedKeys(Role.READER, SHOP, KeyRange.ALL)).containsExactly(KeyRange.prefix("/app/"));
    }

    /** These bytes stay as they are: version, one grant, who gave it, and when. */
    @Test
    void readsAGrantAsDataVersionThreeStoresIt() {
        Grantee eve = Grantee.of(fixture.user("eve", Role.NONE).name());
        Key key = StoredGrants.key(eve, SHOP);
        grants.put(ADMIN, SHOP, eve, List.of(Grant.parse("reader kv//a%FF/*")), null);

        assertThat(HexFormat.of().formatHex(fixture.store.view().find(key).orElseThrow().value().toBytes()))
                .isEqualTo("010111726561646572206b762f2f612546462f2a04726f6f74c0ae8bb00d00");
        assertThat(fixture.logIn("eve", PASSWORD).allowedKeys(Role.READER, SHOP, KeyRange.ALL))
                .containsExactly(KeyRange.prefix(Key.of(new byte[]{'/', 'a', -1, '/'})));
    }

    /** What is allowed changes only where a grant begins or ends, so these keys stand for all. */
    @Test
    void decidesOnARangeAsOnEachOfItsKeys() {
        long seed = Long.getLong("roster.seed", System.nanoTime());
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            List<Key> edges = new ArrayList<>();
            Rights rights = anyRights(random, edges).within(anyRights(random, edges));
            KeyRange range = new KeyRange(anyKey(random), random.nextInt(5) == 0 ? null : anyKey(random));
            edges.add(range.from());
            List<KeyRange> parts = rights.allowedKeys(Role.EDITOR, SHOP, range);
            boolean all = true;
            for (Key key : edges) {
                boolean may = rights.allow(Role.EDITOR, AccessScope.of(Kind.KV, SHOP, KeyNames.of(key)));
                all &= may || !(range.contains(key) || key.equals(range.from()));
                assertThat(parts.stream().filter(part -> part.contains(key)).count()).as("seed %d", seed)
                        .isEqualTo(may && range.contains(key) ? 1 : 0);
            }
            assertThat(rights.allowKeys(Role.EDITOR, SHOP, range)).as("seed %d", seed).isEqualTo(all);
        }
    }

    private static Rights anyRights(Random random, List<Key> edges) {
        List<Grant> granted = new ArrayList<>();
        for (int left = random.nextInt(12); left > 0; left--) {
            KeyRange range = random.nextInt(3) == 0 ? KeyRange.of(anyKey(random)) : KeyRange.prefix(anyKey(random));
            granted.add(Grant.onKeys(random.nextInt(4) == 0 ? Role.READER : Role.EDITOR, range).orElseThrow());
            edges.add(range.from());
            Stream.ofNullable(range.to()).forEach(edges::add);
        }
        return Rights.of(random.nextInt(3) == 0 ? Role.EDITOR : Role.NONE, Map.of(SHOP, granted));
    }

    private static Key anyKey(Random random) {
        byte[] alphabet = {0, 1, '*', '+', -1};
        byte[] key = new byte[1 + random.nextInt(2)];
        for (int i = 0; i < key.length; i++) {
            key[i] = alphabet[random.nextInt(alphabet.length)];
        }
        return Key.of(key);
    }

    private Caller eveWith(String... granted) {
        grants.put(ADMIN, SHOP, Grantee.of(fixture.user("eve", Role.NONE).name()),
                Stream.of(granted).map(Grant::parse).toList(), null);
        return fixture.logIn("eve", PASSWORD);
    }

    private Caller limited(Caller maker, String grant) {
        return fixture.show(fixture.tokens.issue(maker, "keys", null, null, SecretsRight.NONE,
                new TreeMap<>(Map.of(SHOP, List.of(Grant.parse(grant))))).secret());
    }
}
