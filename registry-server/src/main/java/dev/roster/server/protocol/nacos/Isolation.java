package dev.roster.server.protocol.nacos;

import java.util.function.BooleanSupplier;

/**
 * Sends clients on while this member has no leader. They stay with a member that answers their health checks, and would hear of no change
 * for as long as it is cut off. For one thread.
 */
public final class Isolation {
    /** Much longer than an election, which is to move nobody. */
    static final int PATIENCE_SECONDS = 15;

    private final BooleanSupplier hasLeader;
    private final Runnable sendOn;
    private int leaderlessSeconds;

    /** Makes it. */
    public Isolation(BooleanSupplier hasLeader, Runnable sendOn) {
        this.hasLeader = hasLeader;
        this.sendOn = sendOn;
    }

    /** Lets a second pass. Clients that come back are served for a while, since the other members may be no better off. */
    public void tick() {
        leaderlessSeconds = hasLeader.getAsBoolean() ? 0 : leaderlessSeconds + 1;
        if (leaderlessSeconds == PATIENCE_SECONDS) {
            leaderlessSeconds = 0;
            sendOn.run();
        }
    }
}
