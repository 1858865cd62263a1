package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigItem;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollback, deletion and undeletion. */
class UndoPagesTest extends EditingTest {

    @Test
    void rollsBackAfterAPreview() {
        preview("rollback");
        assertThat(text("del, ins")).isEqualTo("b: 2 b: 1");

        browser.press(browser.button("Roll back to version 1"), Map.of("comment", "it failed"));

        assertThat(browser.location()).endsWith("/configs/orders");
        assertThat(browser.notice()).isEqualTo("The content of version 1 is published again as version 3.");
        assertThat(current()).extracting(ConfigItem::content, ConfigItem::comment).containsExactly(FIRST, "it failed");
    }

    @Test
    void showsNoChangeOfASecretThatARollbackKeeps() {
        preview("rollback");
        publishMeanwhile("a: 3\npassword: '{secret}hunter22'\n");

        open("/configs/orders/rollback?to=1");

        assertThat(browser.page().text()).contains("stay as they are: password").doesNotContain("hunter22");
        assertThat(text("del, ins")).doesNotContain("password");
    }

    @Test
    void deletesAndBringsBack() {
        preview("delete");
        assertThat(text(".verdict")).contains("will no longer receive this item");
        press("go-PUBLISH");
        assertThat(browser.notice()).isEqualTo("“orders” is deleted.");
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);

        open("/configs/orders/undelete");
        browser.press(browser.button("Restore version 2"), Map.of());

        assertThat(browser.notice()).isEqualTo("“orders” is restored as version 4.");
        assertThat(current().content()).isEqualTo(MINE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollback", "delete"})
    void undoesNothingThatTheUserHasNotSeen(String page) {
        preview(page);
        publishMeanwhile("a: 3\n");

        press("go-PUBLISH", Map.of("comment", "why"));

        assertThat(text("[role=alert]")).startsWith("Another version was published");
        assertThat(text("del")).isEqualTo("a: 3");
        assertThat(value("#comment")).isEqualTo("why");
        assertThat(current().version()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"rollback, ROLL_BACK", "delete, DELETE", "undelete, UNDELETE"})
    void goesToReviewWhereThatIsRequired(String page, Action action) {
        preview(page);
        askForReview();
        press("go-PUBLISH");

        press("go-REVIEW");

        assertThat(draft(1).action()).isEqualTo(action);
        act(1, "approve");
        act(1, "publish");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollback", "delete", "undelete"})
    void skipsReviewInAnEmergency(String page) {
        preview(page);
        askForReview();
        browser.open(browser.location());

        press("go-urgent", Map.of("emergency", "Orders are refused"));

        assertThat(send(here("/emergency-publications")).body()).contains("Orders are refused");
    }

    @Test
    void dropsNoApprovalWithoutAWarning() {
        askForReview();
        open("/configs/orders/delete");
        press("go-DRAFT", Map.of("way", "DRAFT"));
        open("/configs/orders/delete?set=1");
        act(1, "request_review");
        act(1, "approve");

        press("go-DRAFT", Map.of("way", "DRAFT"));

        assertThat(text("[role=alert]")).contains("clears its approvals");
        assertThat(changeSet(1).status()).isEqualTo(ChangeSet.Status.APPROVED);
        press("go-DRAFT", Map.of("way", "DRAFT"));
        assertThat(changeSet(1).status()).isEqualTo(ChangeSet.Status.OPEN);
    }

    @Test
    void keepsADraftWhileAGrayReleaseRuns() {
        startGrayRelease();
        open("/configs/orders/delete");
        assertThat(browser.link("View gray release").attr("href")).endsWith("/releases/orders/2");

        press("go-DRAFT");

        assertThat(changeSet(1).title()).isEqualTo("Delete orders");
    }

    @Test
    void leadsOnWhereThereIsNothingToUndo() {
        open("/configs/orders/undelete");
        assertThat(browser.notice()).isEqualTo("“orders” has no deleted version to restore.");
        deleteMeanwhile();

        open("/configs/orders/rollback?to=1");
        press("go-PUBLISH");

        assertThat(browser.notice()).isEqualTo("“orders” is published as version 3.");
    }

    private void preview(String page) {
        publishMeanwhile(MINE);
        if (page.equals("undelete")) {
            deleteMeanwhile();
        }
        open("/configs/orders/" + page + "?to=1");
    }
}
