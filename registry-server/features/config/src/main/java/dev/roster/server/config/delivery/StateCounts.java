package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ClientReport.ItemReport;

/**
 * Counts clients without errors by their {@link DeliveryState}. {@code LOADED} is what remains.
 *
 * @param notApplied how many of the first three do not count as applied
 * @param untriedByRestart how many of those need a restart for a property that their version changed
 * @param untriedByOverride how many others override a property that their version changed
 */
public record StateCounts(int needsRestart, int overridden, int unknown, int notUsed, int inEffect, int notApplied,
        int untriedByRestart, int untriedByOverride) {

    public static final StateCounts NONE = new StateCounts(0, 0, 0, 0, 0, 0, 0, 0);

    static StateCounts of(ItemReport report) {
        int restart = report.changeAwaitsRestart() ? 1 : 0;
        int override = restart == 0 && report.overridesChange() ? 1 : 0;
        int notApplied = report.isApplied() ? 0 : 1;
        return switch (report.state()) {
            case REJECTED, LOADED -> NONE;
            case NEEDS_RESTART -> new StateCounts(1, 0, 0, 0, 0, 1, restart, override);
            case OVERRIDDEN -> new StateCounts(0, 1, 0, 0, 0, notApplied, 0, override);
            case UNKNOWN -> new StateCounts(0, 0, 1, 0, 0, notApplied, 0, 0);
            case NOT_USED -> new StateCounts(0, 0, 0, 1, 0, 0, 0, 0);
            case IN_EFFECT -> new StateCounts(0, 0, 0, 0, 1, 0, 0, 0);
        };
    }

    /** Returns how many clients do not report on properties, given how many count as applied. */
    public int loaded(int applied) {
        return applied + notApplied - notInEffect() - inEffect;
    }

    /** Returns how many clients report a property that is not known to be in effect. */
    public int notInEffect() {
        return needsRestart + overridden + unknown + notUsed;
    }

    /** Returns how many clients run without a change that their version made. */
    public int untried() {
        return untriedByRestart + untriedByOverride;
    }

    /** Returns these counts with the clients that were in effect as unknown and not applied. */
    StateCounts unconfirmed() {
        return plus(new StateCounts(0, 0, inEffect, 0, -inEffect, inEffect, 0, 0));
    }

    StateCounts plus(StateCounts other) {
        return new StateCounts(needsRestart + other.needsRestart, overridden + other.overridden,
                unknown + other.unknown, notUsed + other.notUsed, inEffect + other.inEffect,
                notApplied + other.notApplied, untriedByRestart + other.untriedByRestart,
                untriedByOverride + other.untriedByOverride);
    }
}
