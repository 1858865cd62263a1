package dev.roster.server.federation;

import static dev.roster.server.federation.Site.ADMIN;
import static dev.roster.server.federation.Site.SHOP;
import static dev.roster.server.federation.Site.STAGING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.federation.ConfigPromotion;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetMismatchException;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSetReviews;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.check.ItemSchemas;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.Role;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromotionTest {
    @AutoClose
    private final Site east = new Site("east");
    @AutoClose
    private final Site west = new Site("west");
    private final ChangeSetReviews reviews = new ChangeSetReviews(east.store, east.local.clock);
    private final ChangeSetPublisher publisher = new ChangeSetPublisher(east.store, east.releases, east.local.clock);

    @BeforeEach
    void follow() {
        east.follow(west);
    }

    private void stage(String item, String content) {
        west.publish(STAGING, item, content);
        east.settle();
    }

    private void approve(long id) {
        reviews.approve(ADMIN, east.set(id).key(), east.set(id).number(), null);
    }

    private void publish(long id) {
        publisher.publish(ADMIN, east.set(id).key(), east.set(id).number(), Set.of());
        east.settle();
    }

    private ConfigPromotion state() {
        return east.first().promotions().getFirst();
    }

    private String live(String item) {
        return new ConfigSecrets(east.vault).show(east.item(SHOP, item).orElseThrow(), SecretForm.PLAIN).content();
    }

    @Test
    void putsWhatIsPublishedThereIntoReviewHereAndNothingLive() {
        east.publish(SHOP, "same", "a: 1\n");
        east.publish(SHOP, "only-here", "a: 1\n");
        west.publish(STAGING, "same", "a: 1\n");
        stage("orders", "a: 1\n");

        ChangeSet set = east.set(1);
        assertThat(set.status()).isEqualTo(Status.IN_REVIEW);
        assertThat(set.author()).isEqualTo("(data center west)");
        assertThat(set.drafts()).extracting(ChangeSet.DraftEntry::comment)
                .containsExactly("Version 1 in west, by the-admin");
        assertThat(east.item(SHOP, "orders")).isEmpty();

        approve(1);
        publish(1);
        assertThat(live("orders")).isEqualTo("a: 1\n");
        assertThat(state()).isEqualTo(new ConfigPromotion("staging", "shop", null, 0, Map.of()));
    }

    @Test
    void followsNewerVersionsUntilSomebodyApprovesAndNobodyApprovesUnseen() {
        stage("orders", "a: 1\n");
        long seen = east.set(1).number();
        stage("orders", "a: 2\n");
        stage("billing", "b: 1\n");

        assertThat(east.drafts(1)).isEqualTo(Map.of("orders", "a: 2\n", "billing", "b: 1\n"));
        assertThatThrownBy(() -> reviews.approve(ADMIN, east.set(1).key(), seen, null))
                .isInstanceOf(ChangeSetMismatchException.class);
    }

    @Test
    void leavesAChangeSetWithAnApprovalAsItIsAndProposesTheRestAfterIt() {
        new NamespaceRules(east.store).set(ADMIN, SHOP, 0, new ReviewRules(true, 2, false, 0));
        stage("orders", "a: 1\n");
        approve(1);
        ChangeSet approvedOnce = east.set(1);

        stage("orders", "a: 2\n");
        assertThat(east.set(1)).isEqualTo(approvedOnce);
        assertThat(state().waiting()).isOne();

        reviews.approve(Callers.of(Role.EDITOR), approvedOnce.key(), approvedOnce.number(), null);
        publish(1);
        assertThat(live("orders")).isEqualTo("a: 1\n");
        assertThat(east.drafts(2)).isEqualTo(Map.of("orders", "a: 2\n"));
        assertThat(east.set(2).drafts().getFirst().baseVersion()).isOne();
    }

    @Test
    void doesNotProposeARejectedVersionAgainNotEvenAfterASnapshot() {
        stage("billing", "b: 1\n");
        stage("orders", "a: 1\n");
        reviews.reject(ADMIN, east.set(1).key(), east.set(1).number(), "no");
        west.publish(SHOP, "elsewhere", "a: 1\n");
        west.compact();
        east.restart();
        east.settle();
        assertThat(state().changeSet()).isNull();

        stage("orders", "a: 2\n");

        assertThat(east.drafts(2)).containsOnlyKeys("orders");
    }

    @Test
    void abandonsItsRejectedChangeSetForTheNextOneEvenInAFullNamespace() {
        stage("billing", "b: 1\n");
        reviews.reject(ADMIN, east.set(1).key(), east.set(1).number(), "no");
        for (int i = 1; i < ChangeSets.MAX_OPEN; i++) {
            east.sets.create(ADMIN, SHOP, new ChangeSet.About("of a person", null));
        }

        stage("orders", "a: 1\n");

        assertThat(east.set(1).status()).isEqualTo(Status.ABANDONED);
        assertThat(east.set(1).verdicts()).hasSize(1);
        assertThat(east.drafts(ChangeSets.MAX_OPEN + 1)).containsOnlyKeys("orders");
        assertThat(east.sets.pending(ADMIN, SHOP)).hasSize(ChangeSets.MAX_OPEN).first()
                .isEqualTo(east.set(ChangeSets.MAX_OPEN + 1));
    }

    @Test
    void leavesARejectedChangeSetInWhichAPersonHasSavedADraft() {
        stage("billing", "b: 1\n");
        ChangeSet set = reviews.reopen(ADMIN, east.set(1).key(), east.set(1).number());
        set = east.sets.saveDraft(ADMIN, set.key(), set.number(),
                new ItemChange.Publish(new ItemKey(SHOP, new ItemName("mine")),
                        new Publication(DocumentFormat.TEXT, "text", null), new ItemChange.Expectation.Absent()));
        set = reviews.request(ADMIN, set.key(), set.number());
        reviews.reject(ADMIN, set.key(), set.number(), "no");

        stage("orders", "a: 1\n");

        assertThat(east.drafts(1)).containsOnlyKeys("billing", "mine");
        assertThat(east.drafts(2)).containsOnlyKeys("orders");
    }

    @Test
    void withdrawsWhatIsTakenBackThere() {
        east.publish(SHOP, "orders", "a: 1\n");
        stage("orders", "a: 2\n");

        stage("orders", "a: 1\n");

        assertThat(east.set(1).status()).isEqualTo(Status.ABANDONED);
        assertThat(east.sets.pending(ADMIN, SHOP)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void proposesADeletion(boolean bySnapshot) {
        east.publish(SHOP, "orders", "a: 1\n");
        stage("orders", "a: 1\n");
        west.delete(STAGING, "orders");
        if (bySnapshot) {
            west.compact();
        }

        east.settle();

        assertThat(east.drafts(1)).isEqualTo(Map.of("orders", "deleted"));
        assertThat(east.item(SHOP, "orders")).isPresent();
    }

    @Test
    void basesTheDraftOnWhatWasPublishedHereMeanwhile() {
        stage("orders", "a: 1\n");
        east.publish(SHOP, "orders", "a: 9\n");
        east.settle();

        approve(1);
        publish(1);

        assertThat(live("orders")).isEqualTo("a: 1\n");
    }

    @Test
    void keepsTheSecretsOfEachSideAndHoldsAnItemUntilItHasThemHere() {
        stage("orders", "pool: 5\ndb:\n  password: '{secret}of-staging'\n");
        stage("billing", "b: 1\n");
        assertThat(state().held().get("orders")).endsWith("a secret of its own for db.password.");
        assertThat(east.set(1).about().description()).startsWith("Left out: orders.");
        assertThat(east.answers.toString()).doesNotContain("of-staging", "{cipher}rs1");

        east.publish(SHOP, "orders", DocumentFormat.PROPERTIES, "db.password={secret}of-production\n");
        east.settle();
        assertThat(east.set(1).about().description()).isNull();
        approve(1);
        publish(1);

        assertThat(live("orders")).contains("pool: 5", "of-production");
        assertThat(state().held()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db.password: test\n", "db.password: '{secret}test'\n", ""})
    void keepsTheLocalSecretAndItsLogin(String password) {
        east.publish(SHOP, "orders", "pool: 1\ndb.user: live\ndb.password: '{secret}real'\n");
        stage("orders", "pool: 1\ndb.user: test\n" + password);
        assertThat(east.sets.pending(ADMIN, SHOP)).isEmpty();

        stage("orders", "pool: 2\ndb.user: test\n" + password);
        assertThat(east.set(1).drafts().getFirst().comment()).contains("keeps db.user");
        approve(1);
        publish(1);
        assertThat(live("orders")).isEqualTo("pool: 2\ndb.user: live\ndb.password: \"real\"\n");

        west.delete(STAGING, "orders");
        east.settle();
        assertThat(state().held()).containsOnlyKeys("orders");
    }

    @Test
    void doesNotGuessWhichSecretIsMeant() {
        String profiles = "key: '{secret}1'\n---\nspring.config.activate.on-profile: eu\nkey: '{secret}2'\n";
        east.publish(SHOP, "profiles", profiles);
        west.publish(STAGING, "profiles", profiles + "more: 1\n");
        east.publish(SHOP, "two", DocumentFormat.TEXT, "{secret}1{/secret} {secret}2{/secret}");
        west.publish(STAGING, "two", DocumentFormat.TEXT, "new {secret}2{/secret} {secret}1{/secret}");
        east.publish(SHOP, "one", DocumentFormat.TEXT, "old {secret}here{/secret}");
        west.publish(STAGING, "one", DocumentFormat.TEXT, "new {secret}there{/secret}");

        east.settle();
        approve(1);
        publish(1);

        assertThat(state().held()).containsOnlyKeys("profiles", "two");
        assertThat(live("one")).isEqualTo("new here");
    }

    @Test
    void holdsADocumentThatTheSchemaHereRefusesAndProposesTheOthers() {
        new ItemSchemas(east.store).set(ADMIN, SHOP, "orders", 0,
                "{\"properties\": {\"limit\": {\"type\": \"integer\"}}}");
        west.publish(STAGING, "orders", "limit: many\n");
        stage("billing", "b: 1\n");

        assertThat(east.drafts(1)).containsOnlyKeys("billing");
        assertThat(state().held()).containsOnlyKeys("orders");
        assertThat(east.meters.get("roster.federation.held.items").gauge().value()).isOne();
    }

    @Test
    void proposesMoreThanAChangeSetHoldsOneAfterTheOther() {
        for (int i = 0; i < 210; i++) {
            west.publish(STAGING, "item-" + i, DocumentFormat.TEXT, "text");
        }
        east.settle();
        assertThat(east.drafts(1)).hasSize(200);
        assertThat(east.set(1).about().description()).startsWith("Further items have changed");

        approve(1);
        publish(1);

        assertThat(east.drafts(2)).hasSize(10);
    }
}
