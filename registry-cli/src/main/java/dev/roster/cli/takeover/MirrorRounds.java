package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Runs mirrors, once or repeatedly, and reports their steps. A failure does not block the rest. Not thread-safe. */
final class MirrorRounds {
    private final List<Mirror> mirrors;
    private final Consumer<String> out;
    private final LongSupplier nanos;
    private long renewalDueNanos;
    private Set<String> toldBefore = Set.of();
    private Set<String> told = new HashSet<>();

    /** The outcome counts of a round. */
    record Tally(int changed, int skipped, int failed) {}

    MirrorRounds(List<Mirror> mirrors, Consumer<String> out, LongSupplier nanos) {
        this.mirrors = List.copyOf(mirrors);
        this.out = out;
        this.nanos = nanos;
        this.renewalDueNanos = nanos.getAsLong();
    }

    /** Runs the first round, which changes nothing unless both servers can be read. */
    Tally first(boolean preview) throws Refused {
        List<Mirror.Step> steps = new ArrayList<>();
        for (Mirror mirror : mirrors) {
            steps.addAll(mirror.plan());
        }
        return take(steps, preview);
    }

    /** Runs a further round. Copies from an unreachable server stay, as in the caches of its own clients. */
    void next() {
        toldBefore = told;
        told = new HashSet<>();
        if (nanos.getAsLong() - renewalDueNanos >= 0) {
            renewalDueNanos = nanos.getAsLong() + EurekaRegistry.RENEW_EVERY.toNanos();
            mirrors.forEach(mirror -> attempt("renew copies", mirror::renew));
        }
        mirrors.forEach(mirror -> attempt("compare", () -> take(mirror.plan(), false)));
    }

    private Tally take(List<Mirror.Step> steps, boolean preview) {
        int failed = 0;
        for (Mirror.Step step : steps) {
            Mirror.Change change = step.change();
            if (preview || change == null || attempt(step.text(), change)) {
                tell(step.text());
            } else {
                failed++;
            }
        }
        int skipped = (int) steps.stream().filter(step -> step.change() == null).count();
        return new Tally(steps.size() - skipped - failed, skipped, failed);
    }

    private boolean attempt(String what, Mirror.Change change) {
        try {
            change.make();
            return true;
        } catch (Refused e) {
            tell("failed to " + what + ": " + e.getMessage());
            return false;
        }
    }

    /** Prints a line only once if it repeats over consecutive rounds. */
    private void tell(String line) {
        if (told.add(line) && !toldBefore.contains(line)) {
            out.accept(line);
        }
    }
}
