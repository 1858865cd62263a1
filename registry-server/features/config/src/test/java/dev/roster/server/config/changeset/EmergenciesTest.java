package dev.roster.server.config.changeset;

import static dev.roster.server.problem.ProblemAssertions.isProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.ReadsOutput;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.Emergencies.Unreviewed;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.LargeChanges;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;

/** What is published past review, of a namespace that asks for it, and its review afterwards. */
@ReadsOutput
class EmergenciesTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final ItemKey ORDERS = new ItemKey(SHOP, new ItemName("orders"));
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final String REASON = "Payments are down";

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters,
            SecretVault.closed(local.store, local.clock), Upstream.NONE,
            new LargeChanges(new LargeTxn(local.store, () -> 7, LargeChanges.PARTS),
                    _ -> new PutKey(Key.of("audit"), Value.EMPTY)),
            null, null);
    private final NamespaceRules rules = new NamespaceRules(local.store);
    private final Emergencies emergencies = new Emergencies(local.store, local.clock);
    private final ChangeSets sets = new ChangeSets(local.store, local.clock);
    private final ChangeSetReviews reviews = new ChangeSetReviews(local.store, local.clock);
    private final ChangeSetPublisher publisher = new ChangeSetPublisher(local.store, releases, local.clock);

    @BeforeEach
    void askForReview() {
        rules.set(ADMIN, SHOP, 0, new ReviewRules(true, 1, false, 0));
    }

    @AfterEach
    void close() {
        AuditContext.end();
        local.close();
    }

    private static ItemChange publish(long base) {
        return new ItemChange.Publish(ORDERS, new Publication(DocumentFormat.YAML, "x: " + base, null),
                base == 0 ? new Expectation.Absent() : new Expectation.Version(base));
    }

    private void publish(Caller caller, long base, String reason) {
        releases.apply(caller, List.of(publish(base)), Emergency.of(caller, SHOP, reason, 0));
    }

    private List<Unreviewed> waiting() {
        return emergencies.waiting(EDITOR, SHOP).versions();
    }

    @Test
    void publishesAtOnceAndLoudly(CapturedOutput output) {
        assertThatExceptionOfType(ReviewRequiredException.class)
                .isThrownBy(() -> releases.apply(ADMIN, List.of(publish(0))));
        AuditContext.Act act = AuditContext.begin(ADMIN, "config.publish", Map.of(), null);

        publish(ADMIN, 0, REASON);

        assertThat(releases.getRelease(EDITOR, ORDERS).entry().version()).isEqualTo(1);
        assertThat(output).contains("WARN")
                .contains("the-admin has published version 1 of shop/orders as an emergency,"
                        + " to be reviewed afterwards: Payments are down");
        assertThat(act.action()).isEqualTo("config.publish-emergency");
        assertThat(act.allowedBy()).isEqualTo("admin everywhere");
        assertThat(act.changes()).anySatisfy(change -> assertThat(change.after()).contains(REASON));
        assertThat(meters.counter("roster.config.emergencies").count()).isEqualTo(1);
        assertThat(waiting()).containsExactly(new Unreviewed(ORDERS, 1, new Emergency("the-admin", REASON, 0),
                local.clock.instant(), null));
    }

    @Test
    void waitsUntilSomebodyElseHasLookedAtIt() {
        publish(ADMIN, 0, REASON);
        publish(ADMIN, 1, "Still down");
        local.clock.advance(Duration.ofHours(1));

        assertThatThrownBy(() -> emergencies.review(ADMIN, ORDERS, 1, null))
                .satisfies(isProblem(ProblemKind.REVIEW_REQUIRED, "other than its publisher"));
        assertThatExceptionOfType(ForbiddenException.class)
                .isThrownBy(() -> emergencies.review(Callers.of(Role.READER), ORDERS, 1, null));
        assertThat(waiting()).hasSize(2);
        Unreviewed reviewed = emergencies.review(EDITOR, ORDERS, 1, "fine");

        assertThat(Objects.requireNonNull(reviewed.review()))
                .isEqualTo(new Emergencies.Review("the-editor", "fine", local.clock.instant()));
        assertThat(waiting()).extracting(Unreviewed::version).containsExactly(2L);
        assertThat(emergencies.between(EDITOR, ORDERS, 1, 2)).as("both stay in the history").hasSize(2)
                .contains(reviewed);
        assertThat(emergencies.between(EDITOR, ORDERS, 2, 2)).hasSize(1);
        assertThatThrownBy(() -> emergencies.review(EDITOR, ORDERS, 1, null))
                .satisfies(isProblem(ProblemKind.CONFLICT, "is not waiting for review"));
        assertThatThrownBy(() -> emergencies.review(EDITOR, ORDERS, 7, null))
                .satisfies(isProblem(ProblemKind.CONFLICT, "is not waiting for review"));
    }

    @Test
    void isForAdminsOfTheNamespace() {
        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> publish(EDITOR, 0, REASON));
        Caller application = new Caller("shop:deployer", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> publish(application, 0, REASON));
        assertThat(releases.findRelease(ADMIN, ORDERS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "two\nlines", "a\u2028b",
            "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
                    + "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
                    + "xxxxxxxxxxxxxxxxxxxx"})
    void asksForAReason(String reason) {
        assertThatExceptionOfType(InvalidArgumentException.class).isThrownBy(() -> publish(ADMIN, 0, reason))
                .satisfies(e -> assertThat(e.field()).isEqualTo("emergency"));
    }

    @Test
    void leavesNothingToReviewWhereNobodyAsksForIt() {
        rules.set(ADMIN, SHOP, 1, new ReviewRules(false, 1, false, 0));

        publish(ADMIN, 0, REASON);

        assertThat(waiting()).isEmpty();
        assertThat(meters.counter("roster.config.emergencies").count()).isZero();
    }

    @Test
    void publishesAChangeSetThatIsInReview() {
        ChangeSet set = sets.create(EDITOR, SHOP, new About("Time-outs", null));
        set = sets.saveDraft(EDITOR, set.key(), 1, publish(0));
        ChangeSet asked = reviews.request(EDITOR, set.key(), set.number());
        assertThatThrownBy(() -> publisher.publish(ADMIN, asked.key(), asked.number(), Set.of()))
                .satisfies(isProblem(ProblemKind.CONFLICT, "Change set "));

        ChangeSet published = publisher.publish(ADMIN, asked.key(), asked.number(), Set.of(), REASON);

        assertThat(published.status()).isEqualTo(Status.PUBLISHED);
        assertThat(waiting()).singleElement().satisfies(one -> assertThat(one.emergency().changeSet()).isEqualTo(1));
    }

    @Test
    void leavesNothingToReviewOfWhatWasApproved() {
        ChangeSet set = sets.create(EDITOR, SHOP, new About("Time-outs", null));
        set = sets.saveDraft(EDITOR, set.key(), 1, publish(0));
        set = reviews.request(EDITOR, set.key(), set.number());
        set = reviews.approve(ADMIN, set.key(), set.number(), null);

        publisher.publish(ADMIN, set.key(), set.number(), Set.of(), REASON);

        assertThat(waiting()).isEmpty();
    }

    /** Each deletion takes six operations if it prunes a reviewed version. */
    @Test
    void deletesTheMaximumOfItemsAtOnce() {
        new HistoryPolicies(local.store).set(ADMIN, SHOP, 0, new HistoryPolicy(2, null, 0));
        Emergency emergency = Emergency.of(ADMIN, SHOP, REASON, 0);
        List<ItemKey> items = IntStream.range(0, ChangePlan.MAX_CHANGES)
                .mapToObj(i -> new ItemKey(SHOP, new ItemName("item-" + i))).toList();
        for (Expectation expected : List.of(new Expectation.Absent(), new Expectation.Version(1))) {
            releases.apply(ADMIN, items.stream().<ItemChange>map(
                    item -> new ItemChange.Publish(item, new Publication(DocumentFormat.TEXT, "x", null), expected))
                    .toList(), emergency);
        }
        items.forEach(item -> emergencies.review(EDITOR, item, 1, null));

        var deleted = releases.apply(ADMIN,
                items.stream().<ItemChange>map(item -> new ItemChange.Delete(item, 2L, null)).toList(), emergency);

        assertThat(deleted.stream().map(one -> one.release().entry().revision()).distinct()).hasSize(1);
        assertThat(items).allSatisfy(item -> {
            assertThat(releases.findRelease(ADMIN, item)).isEmpty();
            assertThat(emergencies.between(EDITOR, item, 1, 3)).extracting(Unreviewed::version).containsExactly(2L, 3L);
        });
    }

    @Test
    void forgetsReviewsWithTheirVersionsAndKeepsWhatWaits() {
        publish(ADMIN, 0, REASON);
        publish(ADMIN, 1, REASON);
        emergencies.review(EDITOR, ORDERS, 1, null);
        rules.set(ADMIN, SHOP, 1, new ReviewRules(false, 1, false, 0));

        for (long base = 2; base < ConfigReleases.MAX_HISTORY + 3; base++) {
            releases.apply(EDITOR, List.of(publish(base)));
        }

        assertThat(emergencies.between(EDITOR, ORDERS, 1, 2)).extracting(Unreviewed::version).containsExactly(2L);
        emergencies.review(EDITOR, ORDERS, 2, null);
        assertThat(emergencies.between(EDITOR, ORDERS, 1, 2)).as("its version is no longer kept").isEmpty();
    }
}
