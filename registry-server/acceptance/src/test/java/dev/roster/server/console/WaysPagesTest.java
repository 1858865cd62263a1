package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayStep;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways from the editor other than publishing at once: review, a time, steps, a draft, an emergency. */
class WaysPagesTest extends EditingTest {
    private static final String CHOSEN = "[name=way][checked]";

    private final String nextWeek = LocalDate.now(ZoneOffset.UTC).plusWeeks(1) + "T06:00";

    @Test
    void hasReviewChosenWhereItIsRequired() {
        askForReview();
        browser = newBrowser().signIn(user("items-editor", "editor"));
        edit(MINE);
        assertThat(browser.page().select("#go-PUBLISH, #emergency")).isEmpty();

        press("go-REVIEW", Map.of("comment", "More of b"));

        assertThat(browser.location()).endsWith("/changes/1");
        assertThat(changeSet(1)).extracting(ChangeSet::title, ChangeSet::status).containsExactly("More of b",
                ChangeSet.Status.IN_REVIEW);
        assertThat(draft(1).content()).isEqualTo(MINE);
        open("/editor?item=orders");
        assertThat(text("#others")).contains("Change set 1: More of b");
    }

    @Test
    void keepsADraftWhileAGrayReleaseRunsAndMergesAfterIt() {
        edit(MINE);
        startGrayRelease();

        press("go-PUBLISH");

        assertThat(text("#notices")).contains("That option is no longer available",
                "Version 2 of orders is in a gray (canary) release.");
        assertThat(value(CHOSEN)).isEqualTo("DRAFT");
        press("go-DRAFT");
        replace("POST", "/configs/orders/gray-releases/2/actions", 1, "{\"action\":\"promote\"}");

        open("/editor?item=orders&set=1");
        press("merge");
        press("go-DRAFT");

        assertThat(draft(1)).extracting(ChangeSetDraft::content, ChangeSetDraft::baseVersion)
                .containsExactly("a: 9\nb: 2\n", 3L);
    }

    @Test
    void publishesAtATimeThatIsAhead() {
        edit(MINE);
        press("go-SCHEDULE", Map.of("way", "SCHEDULE", "at", "2001-01-01T06:00"));
        assertThat(text("#at-error")).startsWith("Enter a time in the future");

        press("go-SCHEDULE", Map.of("at", nextWeek));

        assertThat(changeSet(1)).extracting(ChangeSet::status, ChangeSet::publishAt)
                .containsExactly(ChangeSet.Status.SCHEDULED, Instant.parse(nextWeek + ":00Z"));
    }

    @Test
    void keepsTheTimeThroughReview() {
        askForReview();
        edit(MINE);

        press("go-SCHEDULE", Map.of("way", "SCHEDULE", "at", nextWeek));

        assertThat(changeSet(1)).extracting(ChangeSet::status, ChangeSet::publishAt)
                .containsExactly(ChangeSet.Status.IN_REVIEW, Instant.parse(nextWeek + ":00Z"));
    }

    @Test
    void joinsAChangeSetUnlessItHasADraftOfTheItemByNow() {
        call("POST", "/change-sets", "{\"title\":\"Pools\"}");
        call("POST", "/change-sets", "{\"title\":\"Time-outs\"}");
        edit(MINE);
        saveDraftMeanwhile("c: 1\n");

        press("go-DRAFT", Map.of("way", "DRAFT", "into", "1"));
        assertThat(browser.status()).isEqualTo(409);
        press("go-DRAFT", Map.of("into", "2"));

        assertThat(draft(1).content()).isEqualTo("c: 1\n");
        assertThat(draft(2).content()).isEqualTo(MINE);
    }

    @ParameterizedTest
    @CsvSource({"overrule, 1", "alone, 2"})
    void replacesNoDraftThatTheUserHasNotSeen(String choice, long set) {
        openDraft();
        saveDraftMeanwhile("a: 1\nb: 3\n");

        press("go-DRAFT");

        assertThat(text("#theirs ins")).contains("b: 3");
        assertThat(draft(1).content()).isEqualTo("a: 1\nb: 3\n");
        press(choice);
        press("go-DRAFT");
        assertThat(draft(set).content()).isEqualTo(MINE);
    }

    @Test
    void warnsBeforeItDropsApprovals() {
        openDraft();
        act(1, "request_review");
        act(1, "reject");

        go("REVIEW");

        assertThat(text("#change-set")).contains("Saving reopens the change set");
        assertThat(changeSet(1).verdicts()).hasSize(1);
        go("REVIEW");
        assertThat(changeSet(1).status()).isEqualTo(ChangeSet.Status.IN_REVIEW);
    }

    @Test
    void goesOnWhenItsChangeSetWasAbandoned() {
        openDraft();
        act(1, "abandon");

        press("go-DRAFT");

        assertThat(text("#notices")).contains("change set is closed");
        press("go-DRAFT");
        assertThat(draft(2).content()).isEqualTo(MINE);
    }

    @Test
    void publishesWithoutReviewOnlyWithAReason() {
        askForReview();
        edit(MINE);
        press("go-urgent");
        assertThat(text("#emergency-error")).isEqualTo("Enter a reason for skipping review.");
        press("side-by-side", Map.of("emergency", "Payments are down"));

        press("go-urgent");

        assertThat(current().content()).isEqualTo(MINE);
        assertThat(send(here("/emergency-publications")).body()).contains("Payments are down");
    }

    @Test
    void proposesOneClientThenItsZone() {
        register("orders", "orders-1", ",\"zone\":\"eu-1a\"");
        report("orders-1");
        edit(MINE);
        go("GRAY");

        press("start");

        assertThat(browser.location()).endsWith("/releases/orders/2");
        assertThat(steps().getFirst().instances()).containsExactly("orders-1");
        assertThat(steps().getLast().labels()).isEqualTo(Map.of("zone", "eu-1a"));
        assertThat(current().version()).isEqualTo(1);
    }

    @Test
    void keepsStepsThatAreWrong() {
        edit(MINE);
        go("GRAY");
        browser.press(browser.button("Add a step"), Map.of("percentage1", ""));

        press("start", Map.of("labels3", "eu"));
        assertThat(text("#step3-error")).startsWith("Write labels as key=value");
        press("start", Map.of("labels3", "", "addresses3", "127.0.0.0/99"));
        assertThat(text("[role=alert]")).contains("addresses");
        press("start", Map.of("addresses3", "127.0.0.0/8"));

        assertThat(steps()).hasSize(2).last().extracting(GrayStep::addresses).isEqualTo(List.of("127.0.0.0/8"));
    }

    @Test
    void returnsFromTheStepsWhenSomebodyWasFaster() {
        edit(MINE);
        go("GRAY");
        publishMeanwhile("a: 2\nb: 1\n");

        press("start");

        assertThat(text("#behind")).contains("published version 2");
        assertThat(content()).isEqualTo(MINE);
    }

    @Test
    void asksForStepsOnlyWhenTheChangeSetIsApproved() {
        askForReview();
        edit(MINE);
        go("GRAY");
        open("/editor/steps?item=orders&set=1");
        assertThat(browser.location()).endsWith("/changes/1");
        act(1, "approve");

        open("/editor/steps?item=orders&set=1");
        press("start");

        assertThat(steps()).extracting(GrayStep::percentage).containsExactly(10, 50);
    }

    private void openDraft() {
        edit(MINE);
        go("DRAFT");
        open("/editor?item=orders&set=1");
    }

    private void saveDraftMeanwhile(String yaml) {
        replace("PUT", "/change-sets/1/drafts/orders", changeSet(1).number(),
                "{\"action\":\"publish\",\"baseVersion\":1," + document(yaml) + "}");
    }

    private List<GrayStep> steps() {
        return read(send(here("/configs/orders/gray-releases/2")), GrayRelease.class).steps();
    }
}
