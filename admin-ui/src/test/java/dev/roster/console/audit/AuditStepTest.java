package dev.roster.console.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.AuditRecordChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditStepTest {
    private static final String CHANGE_SET = "config.change-set-action";

    @ParameterizedTest
    @CsvSource({"open,in_review,request_review", "in_review,in_review,approve", "in_review,approved,approve",
            "in_review,scheduled,approve", "approved,scheduled,schedule", "approved,published,publish",
            "in_review,rejected,reject", "rejected,open,reopen", "open,abandoned,abandon"})
    void derivesTheStepOfAnEarlierReleaseFromTheStatus(String before, String after, String step) {
        assertThat(AuditStep.of(entry(CHANGE_SET, Map.of(), "done", status(before, after)))).isEqualTo(step);
    }

    @Test
    void recognizesThePublicationOfAPart() {
        var item = new AuditRecordChange("item orders", "none", "version 1");

        assertThat(AuditStep.of(entry(CHANGE_SET, Map.of(), "done", item, status("open", "open"))))
                .isEqualTo("publish");
    }

    @Test
    void guessesNothingThatAnEntryDoesNotShow() {
        assertThat(AuditStep.of(entry(CHANGE_SET, Map.of(), "forbidden"))).isEmpty();
        assertThat(AuditStep.of(entry("token.issue", Map.of(), "done"))).isEmpty();
        assertThat(AuditStep.of(entry("token.issue", Map.of("description", "console", "ttl", "PT13H"), "done")))
                .isEmpty();
    }

    private static AuditRecordChange status(String before, String after) {
        return new AuditRecordChange("change set shop/1", "number 1, " + before + ", 1 drafts",
                "number 2, " + after + ", 1 drafts");
    }

    private static AuditRecord entry(String action, Map<String, String> target, String outcome,
            AuditRecordChange... changes) {
        return new AuditRecord(1, 1, Instant.EPOCH, "member-1", "eve", true, "editor", null, "192.0.2.7", null, action,
                target, outcome, List.of(changes), "", "", null);
    }
}
