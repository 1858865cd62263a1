package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A schedule that would not have been published without a restore is not published after it. */
class StoppedSchedulesTest {
    private static final ItemKey FLAGS = new ItemKey(STAGE, new ItemName("roster.flags.orders"));
    private static final String DISABLED = "flags: {beta: {state: DISABLED, variants: {a: 1}, defaultVariant: a}}";

    @AutoClose
    private final ConfigCenter center;
    private final byte[] older;
    private final ChangeSet launch;
    private final Instant inAnHour;

    StoppedSchedulesTest(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
        center.releases.publish(ADMIN, FLAGS, new Publication(DocumentFormat.YAML, DISABLED, null),
                new Expectation.Absent());
        older = center.backup();
        launch = center.sets.create(EDITORS.getFirst(), STAGE, new ChangeSet.About("Launch", null),
                List.of(new ItemChange.Publish(FLAGS,
                        new Publication(DocumentFormat.YAML, DISABLED.replace("DISABLED", "ENABLED"), null),
                        new Expectation.Version(1))));
        inAnHour = center.local.clock.instant().plus(Duration.ofHours(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFlagThatWasLaunchedEarlyAndDisabledIsNotEnabledByItsSchedule(boolean olderBackupFirst) {
        center.publisher.schedule(ADMIN, launch.key(), launch.number(), inAnHour);
        byte[] backup = center.backup();
        center.flags.set(ADMIN, STAGE, "orders", "beta", new FlagStateRequest(true, null));
        center.flags.set(ADMIN, STAGE, "orders", "beta", new FlagStateRequest(false, null));

        center.restore(olderBackupFirst ? older : backup);
        center.restore(backup);
        passTheSchedule();

        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(DISABLED);
        assertThat(current().failure()).contains("one of its items was changed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScheduledNewItemIsPublishedUnlessSomeoneCreatedItSince(boolean createdSince) {
        ItemKey billing = new ItemKey(STAGE, new ItemName("billing"));
        Publication document = new Publication(DocumentFormat.YAML, "a: 1", null);
        ChangeSet set = center.sets.create(EDITORS.getFirst(), STAGE, new ChangeSet.About("Billing", null),
                List.of(new ItemChange.Publish(billing, document, new Expectation.Absent())));
        center.publisher.schedule(ADMIN, set.key(), set.number(), inAnHour);
        byte[] backup = center.backup();
        if (createdSince) {
            center.releases.publish(ADMIN, billing, document, new Expectation.Absent());
        }

        center.restore(backup);
        passTheSchedule();

        assertThat(center.sets.get(ADMIN, set.key()).status()).isEqualTo(createdSince ? Status.OPEN : Status.PUBLISHED);
    }

    @Test
    void anUntouchedScheduleSurvivesAnOlderBackup() {
        center.publisher.schedule(ADMIN, launch.key(), launch.number(), inAnHour);
        byte[] backup = center.backup();

        center.restore(older);
        center.restore(backup);
        passTheSchedule();

        assertThat(current().status()).isEqualTo(Status.PUBLISHED);
    }

    @Test
    void aSetThatWasRejectedInReviewLosesItsTime() {
        ChangeSet inReview = center.reviews.request(EDITORS.getFirst(), launch.key(), launch.number(), inAnHour);
        byte[] backup = center.backup();
        center.reviews.reject(ADMIN, launch.key(), inReview.number(), "Breaks checkout");

        center.restore(backup);

        assertThat(current().status()).isEqualTo(Status.OPEN);
        assertThat(current().schedule()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSetInReviewKeepsItsTimeIfNobodyHasObjected(boolean approvedSince) {
        ChangeSet inReview = center.reviews.request(EDITORS.getFirst(), launch.key(), launch.number(), inAnHour);
        byte[] backup = center.backup();
        if (approvedSince) {
            center.reviews.approve(ADMIN, launch.key(), inReview.number(), null);
        }

        center.restore(backup);

        assertThat(current().status()).isEqualTo(Status.IN_REVIEW);
        assertThat(current().schedule()).isEqualTo(inReview.schedule());
    }

    private ChangeSet current() {
        return center.sets.get(ADMIN, launch.key());
    }

    private void passTheSchedule() {
        center.local.clock.advance(Duration.ofHours(2));
        center.schedule.round();
    }
}
