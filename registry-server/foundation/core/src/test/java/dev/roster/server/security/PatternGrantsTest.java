package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.environment.Environment;
import dev.roster.server.migration.Migrations;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Tokens.Issued;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class PatternGrantsTest {
    private static final NamespacePattern PREVIEWS = new NamespacePattern("pr-*");
    private static final NamespaceName PREVIEW = new NamespaceName("pr-1");
    private static final NamespaceName STAGING = new NamespaceName("staging");
    private static final List<Grant> ADMINISTER = List.of(new Grant(Role.ADMIN));
    private static final List<Grant> READ = List.of(new Grant(Role.READER));

    private final SecurityFixture fixture = new SecurityFixture();
    private final Grants grants = new Grants(fixture.store, fixture);
    private final Applications applications = new Applications(fixture.store, new SecureRandom(), fixture);

    private Issued pipeline(Map<NamespaceSelector, List<Grant>> granted) {
        return applications.issueForPipeline(ADMIN, "ci", new TreeMap<>(granted), "ci", null, SecretsRight.NONE);
    }

    private Caller eve() {
        grants.put(ADMIN, PREVIEWS, Grantee.of(fixture.user("eve", Role.NONE).name()), ADMINISTER, null);
        return fixture.logIn("eve", PASSWORD);
    }

    private void markProduction(NamespaceName name) {
        Outcome.await(fixture.store.commit(
                Txn.of(new Environment(name, 1, true, null, Set.of(), Instant.EPOCH, null, null).put())));
    }

    @Test
    void endsAtOnceInAnEnvironmentThatBecomesProduction() {
        Caller eve = eve();
        fixture.user("root", Role.ADMIN);
        Caller limited = fixture.show(fixture.tokens.issue(fixture.logIn("root", PASSWORD), "previews", null, null,
                SecretsRight.NONE, new TreeMap<>(Map.of(PREVIEWS, ADMINISTER))).secret());
        List<Caller> callers = List.of(eve, limited, fixture.show(pipeline(Map.of(PREVIEWS, ADMINISTER)).secret()));
        Reauthorization streams = new StoredReauthorization(fixture.store, fixture.callers, fixture);
        assertThat(callers).allMatch(caller -> caller.may(Role.ADMIN, AccessScope.of(PREVIEW)) && streams.holds(caller))
                .noneMatch(caller -> Stream.of("pr", "staging", "default", "a-pr-1")
                        .anyMatch(name -> caller.rights().allowSomewhere(Role.READER, new NamespaceName(name), null)));
        assertThat(grants.list(ADMIN, PREVIEW, 10, null).items()).hasSize(2);

        markProduction(PREVIEW);

        assertThat(callers).noneMatch(caller -> caller.rights().allowSomewhere(Role.READER, PREVIEW, null))
                .noneMatch(streams::holds).allMatch(caller -> streams.ranges(caller).contains(Environment.ALL));
        assertThat(grants.list(ADMIN, PREVIEW, 10, null).items()).isEmpty();
        assertThat(grants.whoMay(ADMIN, Role.READER, PREVIEW, AccessScope.of(PREVIEW), 10))
                .extracting(allowed -> allowed.holder().name()).doesNotContain("eve", "default:ci");
    }

    @Test
    void addsToTheGrantsThatNameANamespace() {
        Caller ci = fixture
                .show(pipeline(Map.of(PREVIEWS, READ, PREVIEW, List.of(Grant.parse("editor items/a")))).secret());

        assertThat(ci.may(Role.EDITOR, AccessScope.of(Kind.ITEMS, PREVIEW, "a"))).isTrue();
        assertThat(ci.may(Role.READER, AccessScope.of(Kind.ITEMS, PREVIEW, "b"))).isTrue();
        assertThat(ci.may(Role.EDITOR, AccessScope.of(Kind.ITEMS, new NamespaceName("pr-2"), "a"))).isFalse();
    }

    @Test
    void keepsItsAdminInside() {
        Caller eve = eve();
        Grantee self = Grantee.of(new UserName("eve"));
        ApplicationName orders = applications.put(eve, new ApplicationName(PREVIEW, "orders"), null).name();
        ThrowingCallable issue = () -> applications.issue(eve, orders, "x", null, false, Duration.ZERO);
        applications.issue(eve, orders, "x", null, false, Duration.ZERO);
        grants.put(ADMIN, STAGING, Grantee.of(orders), READ, null);

        assertThat(new NamespaceAccess(fixture.store.view(), PREVIEW)
                .newTokens(eve, "copy", new SecureRandom(), Instant.EPOCH)
                .secrets()).isEmpty();
        assertThat(List.of(issue, () -> grants.put(eve, PREVIEWS, Grantee.of(orders), READ, null),
                () -> grants.put(eve, PREVIEW, self, ADMINISTER, null),
                () -> grants.put(eve, STAGING, self, READ, null),
                () -> applications.issue(eve, orders, "x", null, true, Duration.ZERO),
                () -> applications.issueForPipeline(eve, "ci", new TreeMap<>(Map.of(PREVIEWS, READ)), "x", null,
                        SecretsRight.NONE),
                () -> fixture.tokens.issue(eve, "x", null, null, SecretsRight.NONE,
                        new TreeMap<>(Map.of(new NamespacePattern("p*"), READ)))))
                .allSatisfy(call -> assertThatExceptionOfType(ForbiddenException.class).isThrownBy(call));
        assertThat(fixture.show(fixture.tokens.issue(eve, "x", null, null, SecretsRight.NONE,
                new TreeMap<>(Map.of(new NamespacePattern("pr-1*"), READ))).secret())
                .may(Role.READER, AccessScope.of(PREVIEW))).isTrue();
    }

    @Test
    void keepsAPipelineFromTheAdminsOfItsNamespace() {
        ApplicationName ci = new ApplicationName(NamespaceName.DEFAULT, "ci");
        pipeline(Map.of(STAGING, READ));
        grants.put(ADMIN, NamespaceName.DEFAULT, Grantee.of(fixture.user("bob", Role.NONE).name()), ADMINISTER, null);

        assertThatExceptionOfType(ForbiddenException.class)
                .isThrownBy(() -> applications.issue(fixture.logIn("bob", PASSWORD), ci, "x", null, false, null));
        assertThatExceptionOfType(AccessConflictException.class).isThrownBy(() -> applications.put(ADMIN, ci, null));
        assertThat(Application.names(fixture.store.view(), NamespaceName.DEFAULT)).isEmpty();
    }

    @Test
    void changesNoRightOfAValidTokenByIssuingAnother() {
        Issued first = pipeline(Map.of(STAGING, READ));
        Issued second = pipeline(Map.of());
        assertThat(fixture.show(second.secret()).may(Role.READER, AccessScope.of(STAGING))).isTrue();
        assertThatExceptionOfType(AccessConflictException.class).isThrownBy(() -> pipeline(Map.of(PREVIEWS, READ)));

        Stream.of(first, second).forEach(issued -> fixture.tokens.revoke(ADMIN, issued.token().id()));

        assertThat(fixture.show(pipeline(Map.of(PREVIEWS, READ)).secret()).rights().all()).containsOnlyKeys(PREVIEWS);
    }

    @Test
    void rejectsOtherPatterns() {
        assertThat(List.of("*", "-*", "pr-**", "*-pr", "p*r", "PR-*")).allSatisfy(text -> assertThatExceptionOfType(
                InvalidArgumentException.class).isThrownBy(() -> NamespaceSelector.parse(text)));
    }

    @Test
    void storesFormsThatWaitForTheEndOfAnUpgrade() {
        Instant noon = Instant.parse("2026-01-31T12:00:00Z");
        Token token = new Token(new TokenId("0123456789abcdef"), "eve", Role.READER, "x", noon, noon, SecretsRight.NONE,
                TokenScope.of(new TreeMap<>(Map.of(PREVIEWS, READ)), null));
        Application account = new Application(new ApplicationName(NamespaceName.DEFAULT, "ci"), List.of(), true, "eve",
                noon, 1);
        StoredGrants granted = new StoredGrants(Grantee.of(account.name()), PREVIEWS, READ, "eve", noon, 1);

        assertThat(StoredToken
                .of(sample(StoredToken.put(Key.of("security/token/0123456789abcdef"), token),
                        "050365766506524541444552017880bbef970d0080bbef970d00000000010b70722d2a2072656164657200000000"))
                .token())
                .isEqualTo(token);
        assertThat(
                StoredApplication.of(sample(StoredApplication.put(account), "02000365766580bbef970d00")).application())
                .usingRecursiveComparison().ignoringFields("revision").isEqualTo(account);
        assertThat(StoredGrants.of(sample(granted.put(), "0101067265616465720365766580bbef970d00")).namespace())
                .isEqualTo(PREVIEWS);
        assertThat(granted.put().key().utf8()).isEqualTo("security/grant/application:default:ci/pr-*");
    }

    private KeyValue sample(PutKey put, String bytes) {
        assertThat(HexFormat.of().formatHex(put.value().toBytes())).isEqualTo(bytes);
        assertThat(Migrations.hasNewFormat(put.key(), put.value())).isTrue();
        Outcome.await(fixture.store.commit(Txn.of(put)));
        return fixture.store.view().find(put.key()).orElseThrow();
    }
}
