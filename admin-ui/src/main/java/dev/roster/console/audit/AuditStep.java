package dev.roster.console.audit;

import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.AuditRecordChange;
import dev.roster.console.gateway.SessionToken;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells apart the operations that share one action name, such as approving and publishing a change set. */
final class AuditStep {
    private static final Pattern STATUS = Pattern.compile("^number \\d+, (\\w+),");

    private AuditStep() {}

    /** Returns the last part of the text key {@code audit.action.ACTION.STEP}; empty if the entry does not show it. */
    static String of(AuditRecord entry) {
        Map<String, String> target = entry.target();
        return switch (entry.action()) {
            case "config.change-set-action" -> target.containsKey("step") ? target.get("step") : byStatus(entry);
            case "instance.change" -> "removed".equals(target.get("after")) ? "removed" : "";
            case "token.issue" -> isSignIn(entry) ? "session" : "";
            // Only the server gives a reason, when it ends a console session.
            case "token.revoke", "console-session.end" -> target.getOrDefault("reason", "");
            default -> target.getOrDefault("step", "");
        };
    }

    private static boolean isSignIn(AuditRecord entry) {
        Map<String, String> target = entry.target();
        try {
            return entry.token() == null && !target.containsKey("application") && target.containsKey("ttl")
                    && SessionToken.matches(target.getOrDefault("description", ""), Duration.parse(target.get("ttl")));
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /** Earlier releases recorded no step, but the status of the change set before and after it. */
    private static String byStatus(AuditRecord entry) {
        if (!entry.outcome().equals("done")) {
            return "";
        }
        if (entry.changes().stream().anyMatch(change -> change.what().startsWith("item "))) {
            return "publish";
        }
        return entry.changes().stream().filter(change -> change.what().startsWith("change set ")).findFirst()
                .map(AuditStep::byStatus).orElse("");
    }

    private static String byStatus(AuditRecordChange change) {
        boolean wasInReview = status(change.before()).equals("in_review");
        return switch (status(change.after())) {
            case "in_review" -> wasInReview ? "approve" : "request_review";
            case "approved" -> wasInReview ? "approve" : "";
            case "scheduled" -> wasInReview ? "approve" : "schedule";
            case "rejected" -> "reject";
            case "published" -> "publish";
            case "abandoned" -> "abandon";
            case "open" -> "reopen";
            default -> "";
        };
    }

    private static String status(String state) {
        Matcher matcher = STATUS.matcher(state);
        return matcher.find() ? matcher.group(1) : "";
    }
}
