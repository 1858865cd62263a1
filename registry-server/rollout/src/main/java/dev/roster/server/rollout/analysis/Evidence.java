package dev.roster.server.rollout.analysis;

/** The traffic of one service, with a change and without it. */
public record Evidence(Traffic candidate, Traffic baseline) {
    public static final Evidence NONE = new Evidence(Traffic.NONE, Traffic.NONE);

    Evidence plus(Evidence other) {
        return new Evidence(candidate.plus(other.candidate), baseline.plus(other.baseline));
    }
}
