package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ClientReport.ItemReport;

/**
 * Counts clients without errors by their {@link DeliveryState}. {@code LOADED} is what remains, so that the clients of
 * an older member, which shares no states, count as that.
 *
 * @param untried how many of the first two have not tried their version, and so do not count as applied
 */
public record StateCounts(int needsRestart, int overridden, int unknown, int notUsed, int inEffect, int untried) {

    public static final StateCounts NONE = new StateCounts(0, 0, 0, 0, 0, 0);

    static StateCounts of(ItemReport report) {
        return switch (report.state()) {
            case REJECTED, LOADED -> NONE;
            case NEEDS_RESTART -> new StateCounts(1, 0, 0, 0, 0, 1);
            case OVERRIDDEN -> new StateCounts(0, 1, 0, 0, 0, report.isApplied() ? 0 : 1);
            case UNKNOWN -> new StateCounts(0, 0, 1, 0, 0, 0);
            case NOT_USED -> new StateCounts(0, 0, 0, 1, 0, 0);
            case IN_EFFECT -> new StateCounts(0, 0, 0, 0, 1, 0);
        };
    }

    /** Returns how many clients do not report on properties, given how many count as applied. */
    public int loaded(int applied) {
        return applied + untried - notInEffect() - inEffect;
    }

    /** Returns how many clients report a property that is not known to be in effect. */
    public int notInEffect() {
        return needsRestart + overridden + unknown + notUsed;
    }

    StateCounts plus(StateCounts other) {
        return new StateCounts(needsRestart + other.needsRestart, overridden + other.overridden,
                unknown + other.unknown, notUsed + other.notUsed, inEffect + other.inEffect, untried + other.untried);
    }
}
