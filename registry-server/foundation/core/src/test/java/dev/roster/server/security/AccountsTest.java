package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountsTest extends PeopleFixture {

    private boolean samePerson(Caller one, Caller other) {
        return SamePersonRule.read(store.view()).matches(store.view(), one.name(), other.name());
    }

    @Test
    void aStoredNameIdentifiesItsAccountThroughAnyRenames() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        List<Caller> seen = IntStream.range(0, 150)
                .mapToObj(_ -> show(
                        random.nextInt(4) + "," + (random.nextBoolean() ? "user" : "USER") + random.nextInt(30)))
                .toList();

        seen.forEach(one -> seen.forEach(
                other -> assertThat(samePerson(one, other)).as("%s and %s, seed %d", one.name(), other.name(), seed)
                        .isEqualTo(one.origin().subject().equals(other.origin().subject()))));
    }

    @Test
    void theRuleDecidesBetweenProviders() {
        fixture.user("eve", Role.EDITOR);
        Caller inDirectory = logIn("eve@ldap");
        List<Caller> others = List.of(logIn("eve"), show("a,Eve"), show("b,smith,USER1@example.org"),
                show("c,user1@example.org"), show("d,ann"));
        Supplier<Stream<Boolean>> same = () -> others.stream().map(other -> samePerson(inDirectory, other));

        assertThat(same.get()).containsExactly(true, true, true, true, false);
        assertThat(accounts.get(ADMIN, "eve@ldap").samePerson()).containsExactly("eve", "Eve@sso", "smith@sso",
                "user1@example.org@sso");
        blocks.setRule(ADMIN, new SamePersonRule(false, true, List.of()));
        assertThat(same.get()).containsExactly(false, false, true, false, false);
        blocks.setRule(ADMIN, new SamePersonRule(true, false, List.of(List.of("eve@ldap", "ann@sso"), List.of("eve"))));
        assertThat(same.get()).containsExactly(false, true, false, false, true);
    }

    @Test
    void tokensAndSessionsFollowTheAccountAndNotTheName() {
        TokenId token = show(openSession("eve")).token();
        sessions.open(show("a,old"), "h".repeat(43), "data", null);
        entries.putAll(Map.of("eve smith", "1", "eve", "3"));
        fixture.advance(RECHECK);

        assertThat(logIn("eve").name()).matches("eve\\+[0-9a-f]{6}@ldap");
        assertThat(fixture.tokens.list(logIn("eve"), 10, null).items()).isEmpty();
        assertThat(fixture.tokens.list(logIn(" Eve  Smith"), 10, null).items()).extracting(Token::id)
                .containsExactly(token);
        assertThat(show(openSession("eve smith")).name()).isEqualTo("eve smith@ldap");
        assertThat(sessions.replace(show("a,new"), "h".repeat(43), 1, "next", null).version()).isEqualTo(2);

        accounts.endSessions(ADMIN, "eve smith@ldap");
        assertThat(signedIn()).containsExactly("old@sso");
        sessions.revoke(ADMIN, sessions.list(ADMIN, "new@sso", 1, null).items().getFirst().id());
        assertThat(signedIn()).isEmpty();
    }

    @Test
    void peopleKeepTheirNamesWhenTheIssuerChangesOrAnAccountIsDeleted() {
        show("a,eve");
        issuer = "https://login.example.org";
        assertThat(show("b,eve").name()).isEqualTo("eve@sso");
        assertThat(show("c,eve").name()).isNotEqualTo("eve@sso");

        KeyValue record = store.view().read(KeyRange.ALL, 1).keys().getFirst();
        assertThat(Users.isDeleted(store.view(), "eve@sso", Instant.EPOCH, record)).isFalse();
        accounts.delete(ADMIN, "eve@sso");
        assertThat(Users.isDeleted(store.view(), "eve@sso", Instant.EPOCH, record)).isTrue();
        assertThat(show("c,eve").name()).isEqualTo("eve@sso");
        assertThat(accounts.list(ADMIN, "EV", 10, null).items()).extracting(one -> one.account().origin().subject())
                .containsExactly("c");
    }

    @Test
    void twoTokensOfOneAccountCauseNoFurtherWrites() {
        List.of("a,eve", "a,smith,eve@example.org").forEach(this::show);
        Revision before = store.view().revision();

        List.of("a,eve", "a,smith,eve@example.org", "a,EVE").forEach(this::show);

        assertThat(store.view().revision()).isEqualTo(before);
    }

    @Test
    void aUserSignsInWhileNothingCanBeStoredButTakesNoPartInReviews() {
        show("a,eve");
        AtomicInteger attempts = new AtomicInteger();
        Store failingOnce = (Store) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Store.class},
                (_, method, arguments) -> method.getName().equals("commit") && attempts.getAndIncrement() == 0
                        ? CompletableFuture
                                .failedFuture(new StoreException.StateFullException(1, Duration.ZERO, "full"))
                        : method.invoke(store, arguments));
        var member = new AccountAuthenticator(providers, failingOnce, fixture.callers, fixture);
        Supplier<Caller> successor = () -> member.authenticate(new Credentials.Bearer("b,eve"), ADDRESS);

        assertThat(successor.get().name()).startsWith("eve+");
        assertThatThrownBy(() -> Accounts.requireStored(store.view(), successor.get()))
                .hasMessageContaining("could not be stored");
        assertThat(attempts).hasValue(1);
        fixture.advance(AccountRecorder.PAUSE);
        assertThat(accounts.get(ADMIN, successor.get().name()).account().origin().subject()).isEqualTo("b");
    }

    @Test
    void everyNameGetsAFormThatIsSafeAndUnique() {
        for (String name : List.of("Test User", "_svc", "+4912345", "auth0|12", "a_b.org#EXT#@c.org",
                "Smith, Eve (IT)")) {
            assertThat(PersonNames.of(name)).isEqualTo(name);
        }
        assertThat(Stream.of("a_b", "a:b", "a/b", "a\nb", "(git)", "@a", "a ", "a".repeat(200), "a".repeat(201))
                .map(PersonNames::of))
                .doesNotHaveDuplicates().allMatch(PersonNames::isValid)
                .noneMatch(name -> name.matches("(?s)[(@].*|.*[:/\n].*"));
    }

    /** The bytes stay as they are. */
    @Test
    void readsAndWritesFormatOne() {
        var account = new Account(new ExternalIdentity.Origin("i", "s", List.of("e@x"), "l"), List.of("a@p", "b@p"),
                Instant.ofEpochSecond(1), Instant.ofEpochSecond(2));
        var block = new Block(account, "root", Instant.ofEpochSecond(3), "r");
        var rule = new SamePersonRule(true, false, List.of(List.of("a@p", "c")));
        List<PutKey> records = List.of(StoredAccounts.put(account), StoredAccounts.bind(account), block.put(),
                rule.put());
        records.forEach(put -> Outcome.await(store.commit(Txn.of(put))));

        assertThat(records).extracting(put -> put.key().utf8() + " " + HexFormat.of().formatHex(put.value().toBytes()))
                .containsExactly(
                        "security/account/6dbf3ee44ebc185d57d75323bcefb2af 010101690173010365407801016c0203614070036240700200010400",
                        "security/account-name/b@p 01203664626633656534346562633138356435376437353332336263656662326166",
                        "security/block/6dbf3ee44ebc185d57d75323bcefb2af 010101690173010365407801016c020361407003624070020001040004726f6f740600010172",
                        "security/same-person 0101000102036140700163");
        assertThat(Account.named(store.view(), "b@p")).isEqualTo(account);
        assertThat(Block.all(store.view())).containsExactly(block);
        assertThat(SamePersonRule.read(store.view())).hasToString(rule.toString());
    }

    @Test
    void anIdThatANewIssuerKeepsIsOnePersonUnlessItIsASerialNumber() {
        Caller author = show("a,cat");
        Caller counted = show("2,eve");
        block(show("b,bob").name());
        block(show("c,hal").name());

        issuer = "https://login.example.org";

        assertThat(samePerson(author, show("a,cat@corp.test"))).isTrue();
        assertThat(samePerson(counted, show("2,ann"))).isFalse();
        assertThatThrownBy(() -> show("b,bob@corp.test")).hasMessageContaining("is blocked");
        assertThatThrownBy(() -> show("new,hal")).hasMessageContaining("is blocked");
    }

    @Test
    void theRuleRejectsNamesThatNoAccountCanHave() {
        for (String name : List.of("eve@sos", "eve@example.org", "eve@sso, eve@ldap")) {
            assertThatThrownBy(() -> blocks.setRule(ADMIN, new SamePersonRule(true, true, List.of(List.of(name)))))
                    .hasMessageContaining("people").hasFieldOrPropertyWithValue("value", name);
        }
    }
}
