package dev.roster.server.config.changeset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.store.KeyRange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduledPublicationsTest extends ChangeSetFixture {
    private final ScheduledPublications scheduled = new ScheduledPublications(publisher, Reauthorization.open(),
            new AuditLog(), Runnable::run, local.clock, meters);

    @Test
    void aNamespaceWhosePublicationHangsDelaysNoOther() {
        List<Runnable> threads = new ArrayList<>();
        ScheduledPublications job = new ScheduledPublications(publisher, Reauthorization.open(), new AuditLog(),
                threads::add, local.clock, meters);
        for (int i = 0; i < 30; i++) {
            ChangeSet set = set(publish(new ItemName("item" + i), "x: 1", 0));
            publisher.schedule(ANN, set.key(), set.number(), later(10));
        }
        ItemKey other = ItemKey.parse("prod/a");
        ChangeSet set = sets.create(ANN, other.namespace(), new ChangeSet.About("set", null));
        set = sets.saveDraft(ANN, set.key(), set.number(), new ItemChange.Publish(other,
                new Publication(DocumentFormat.YAML, "x: 1", null), new Expectation.Absent()));
        publisher.schedule(ANN, set.key(), set.number(), later(20));
        local.pass(Duration.ofSeconds(21));

        job.round();
        assertThat(threads).hasSize(2);
        threads.getLast().run();

        assertThat(sets.get(READER, set.key()).status()).isEqualTo(Status.PUBLISHED);
        assertThat(count("done")).isEqualTo(1);
    }

    @Test
    void keepsATimeThroughTheReview() {
        askForReview(2);
        ChangeSetKey key = set(publish(A, "x: 1", 0)).key();
        reviews.request(ANN, key, 2, later(30));
        assertThat(publisher.schedule(ANN, key, 3, later(60)).status()).isEqualTo(Status.IN_REVIEW);
        reviews.approve(BOB, key, 4, null);

        assertThat(reviews.approve(EVE, key, 5, null).status()).isEqualTo(Status.SCHEDULED);
        local.pass(Duration.ofSeconds(59));
        assertUnchanged(scheduled::round);
        local.pass(Duration.ofSeconds(2));
        scheduled.round();

        assertThat(releases.getRelease(READER, item(A)).entry().publishedBy()).isEqualTo(ANN.name());
    }

    @Test
    void publishesNothingWhoseTimeHasPassedInReview() {
        ChangeSetKey key = set(publish(A, "x: 1", 0)).key();
        reviews.request(ANN, key, 2, later(60));
        local.pass(Duration.ofSeconds(61));
        assertUnchanged(scheduled::round);
        assertThat(publisher.publishDue(ANN, key)).isEmpty();

        ChangeSet late = reviews.approve(BOB, key, 3, null);

        assertThat(late.status()).isEqualTo(Status.APPROVED);
        assertThat(late.failure()).contains("still in review");
        assertUnchanged(scheduled::round);
    }

    @Test
    void dropsTheTimeOfWhatIsRejected() {
        ChangeSetKey key = set(publish(A, "x: 1", 0)).key();
        assertThatThrownBy(() -> reviews.request(ANN, key, 2, later(-1))).hasMessageContaining("publishAt");
        reviews.request(ANN, key, 2, later(60));

        assertThat(reviews.reject(BOB, key, 3, null).schedule()).isNull();
    }

    @Test
    void publishesWhenItIsDue() {
        askForReview(1);
        ChangeSet asked = asked(set(publish(A, "x: 1", 0)));
        ChangeSet approved = reviews.approve(EVE, asked.key(), asked.number(), null);
        ChangeSet waiting = publisher.schedule(BOB, asked.key(), approved.number(), later(60).plusMillis(1));
        assertThat(waiting.schedule()).isEqualTo(new ChangeSet.Schedule(later(61), "bob"));

        local.clock.advance(Duration.ofSeconds(60));
        scheduled.round();
        assertThat(sets.get(READER, asked.key()).status()).isEqualTo(Status.SCHEDULED);
        local.clock.advance(Duration.ofSeconds(1));
        scheduled.round();

        assertThat(sets.get(READER, asked.key()).status()).isEqualTo(Status.PUBLISHED);
        assertThat(releases.getRelease(READER, item(A)).entry().publishedBy()).isEqualTo("bob");
        assertThat(count("done")).isEqualTo(1);
        assertUnchanged(scheduled::round);
        assertThat(local.store.view().count(KeyRange.prefix("config/changeset-due/"))).isZero();
    }

    @Test
    void saysWhyItCouldNotBePublishedWhenItWasDue() {
        ChangeSet set = set(publish(A, "x: 1", 0));
        publisher.schedule(ANN, set.key(), set.number(), later(60));
        put(A, "x: 2", 0);
        local.clock.advance(Duration.ofMinutes(2));

        scheduled.round();

        ChangeSet failed = sets.get(READER, set.key());
        assertThat(failed.status()).isEqualTo(Status.OPEN);
        assertThat(failed.failure()).isEqualTo("Item a got version 1 after its draft was written. "
                + "Bring the draft up to date, then publish or schedule it again.");
        assertThat(failed.drafts()).hasSize(1);
        assertThat(count("failed")).isEqualTo(1);
        assertUnchanged(scheduled::round);
        assertThat(sets.saveDraft(ANN, set.key(), failed.number(), publish(A, "x: 1", 1)).failure()).isNull();
    }

    @Test
    void doesNotPublishWhatWasTakenBack() {
        ChangeSet set = set(publish(A, "x: 1", 0));
        ChangeSet waiting = publisher.schedule(ANN, set.key(), set.number(), later(60));
        ChangeSet open = reviews.reopen(ANN, set.key(), waiting.number());
        local.clock.advance(Duration.ofMinutes(2));

        assertUnchanged(scheduled::round);
        assertThat(sets.get(READER, set.key())).isEqualTo(open);
        ChangeSet again = publisher.schedule(ANN, set.key(), open.number(), later(60));
        assertThat(reviews.abandon(ANN, set.key(), again.number()).status()).isEqualTo(Status.ABANDONED);
        local.clock.advance(Duration.ofMinutes(2));
        assertUnchanged(scheduled::round);
    }

    @Test
    void schedulesOnlyAheadAndNotTooFar() {
        ChangeSet set = set(publish(A, "x: 1", 0));

        assertUnchanged(() -> {
            for (Instant at : List.of(later(0), later(-1), later(367L * 24 * 3600))) {
                assertThatThrownBy(() -> publisher.schedule(ANN, set.key(), set.number(), at))
                        .isInstanceOfSatisfying(InvalidArgumentException.class,
                                e -> assertThat(e.field()).isEqualTo("publishAt"));
            }
        });
    }

    private double count(String outcome) {
        return meters.get("roster.config.scheduled").tag("outcome", outcome).counter().count();
    }
}
