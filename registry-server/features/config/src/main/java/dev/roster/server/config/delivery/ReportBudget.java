package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.platform.FairLimit;
import java.util.List;

/** Bounds the texts of all reports that a member keeps. Counts and states survive a cut. Not thread-safe. */
final class ReportBudget {

    /**
     * Limit (Configuration): Characters of errors in all reports of a member.
     *
     * <p>Beyond that, errors are counted but their texts are dropped.
     */
    static final int MAX_ERROR_CHARACTERS = 8 * 1024 * 1024;

    /**
     * Limit (Configuration): Characters of property states in all reports of a member.
     *
     * <p>Beyond that, a report keeps only its most urgent states.
     */
    static final int MAX_PROPERTY_CHARACTERS = 8 * 1024 * 1024;

    /**
     * Limit (Configuration): Characters of property states in one report.
     *
     * <p>Maximum size of one report's property lists, so that a few clients cannot use up the total.
     */
    static final int MAX_PROPERTY_CHARACTERS_OF_A_REPORT = 64 * 1024;

    private static final List<BindingError> NOT_KEPT = List.of(new BindingError("",
            "there are errors, but too many applications report some for this member to keep them"));

    private final FairLimit<String> errors = new FairLimit<>(MAX_ERROR_CHARACTERS);
    private final FairLimit<String> properties = new FairLimit<>(MAX_PROPERTY_CHARACTERS);

    /** Returns the report, cut to what is left of the budget, and charges for it. */
    ClientReport take(String user, ClientReport report) {
        boolean keepsErrors = errorCharacters(report) <= errors.room(user);
        int allowed = (int) Math.min(MAX_PROPERTY_CHARACTERS_OF_A_REPORT, properties.room(user));
        ClientReport kept = report;
        if (!keepsErrors || propertyCharacters(report) > allowed) {
            int lists = (int) report.items().stream().filter(item -> item.properties().total() > 0).count();
            kept = report.withItems(report.items().stream()
                    .map(item -> item.with(keepsErrors || item.errors().isEmpty() ? item.errors() : NOT_KEPT,
                            item.properties().cutTo(allowed / Math.max(lists, 1))))
                    .toList());
        }
        errors.take(user, errorCharacters(kept));
        properties.take(user, propertyCharacters(kept));
        return kept;
    }

    /** Refunds a report that {@link #take} returned. */
    void release(String user, ClientReport kept) {
        errors.give(user, errorCharacters(kept));
        properties.give(user, propertyCharacters(kept));
    }

    private static int errorCharacters(ClientReport report) {
        return report.items().stream().filter(item -> !item.errors().equals(NOT_KEPT))
                .flatMap(item -> item.errors().stream())
                .mapToInt(error -> error.property().length() + error.message().length()).sum();
    }

    private static int propertyCharacters(ClientReport report) {
        return report.items().stream().mapToInt(item -> item.properties().size()).sum();
    }
}
