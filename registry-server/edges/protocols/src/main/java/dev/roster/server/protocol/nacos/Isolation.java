package dev.roster.server.protocol.nacos;

import java.util.function.BooleanSupplier;

/**
 * Disconnects clients while this member has no leader. They would stay with a member that passes their health checks,
 * and miss every change while it is partitioned. Not thread-safe.
 */
public final class Isolation {
    /** Much longer than an election, which must not move any client. */
    static final int PATIENCE_SECONDS = 15;

    private final BooleanSupplier hasLeader;
    private final Runnable sendOn;
    private int leaderlessSeconds;

    public Isolation(BooleanSupplier hasLeader, Runnable sendOn) {
        this.hasLeader = hasLeader;
        this.sendOn = sendOn;
    }

    /** Call every second. Returning clients are served for a while, since other members may be no better off. */
    public void tick() {
        leaderlessSeconds = hasLeader.getAsBoolean() ? 0 : leaderlessSeconds + 1;
        if (leaderlessSeconds == PATIENCE_SECONDS) {
            leaderlessSeconds = 0;
            sendOn.run();
        }
    }
}
