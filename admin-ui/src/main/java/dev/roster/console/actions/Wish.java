package dev.roster.console.actions;

import dev.roster.api.registry.Instance;
import dev.roster.console.layout.Flaw;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What somebody typed beside a decision.
 *
 * @param weight the weight, as typed
 * @param reason why
 * @param seen the last decision that the page showed
 */
record Wish(@Nullable String weight, @Nullable String reason, @Nullable String seen) {
    private static final Pattern WEIGHT = Pattern.compile("[0-9]{1,5}(?:[.,][0-9]{1,6})?");
    private static final double MAX_WEIGHT = 10_000;
    private static final int MAX_REASON = 200;

    Wish {
        weight = weight == null ? "" : weight.strip();
        reason = reason == null ? "" : reason.strip();
    }

    /** With a proposal where nothing was typed: half of the usual weight, or the usual one for those that have another. */
    Wish proposing(List<Instance> chosen) {
        if (weight != null && !weight.isEmpty()) {
            return this;
        }
        boolean usual = chosen.stream().allMatch(instance -> instance.weight() == 1);
        return new Wish(usual ? "0.5" : "1", reason, seen);
    }

    /** What is wrong with it, null if nothing is. */
    @Nullable
    Flaw flaw(Decision decision) {
        if (decision == Decision.WEIGHT && number() < 0) {
            return Flaw.of("weight", "act.weight.flaw");
        }
        return reason != null && reason.length() > MAX_REASON ? Flaw.of("reason", "act.reason.flaw") : null;
    }

    /** The weight, -1 if it is none. */
    double number() {
        if (weight == null || !WEIGHT.matcher(weight).matches()) {
            return -1;
        }
        double number = Double.parseDouble(weight.replace(',', '.'));
        return number <= MAX_WEIGHT ? number : -1;
    }

    /** When the last decision was made that the page showed. */
    Instant seenAt() {
        try {
            return seen == null ? Instant.EPOCH : Instant.parse(seen);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }
}
