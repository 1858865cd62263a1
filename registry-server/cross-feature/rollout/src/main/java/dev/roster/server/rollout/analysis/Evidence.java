package dev.roster.server.rollout.analysis;

/** The traffic of one service, with a change and without it. */
public record Evidence(Traffic candidate, Traffic baseline) {
    public static final Evidence NONE = new Evidence(Traffic.NONE, Traffic.NONE);

    Evidence plus(Evidence other) {
        return new Evidence(candidate.plus(other.candidate), baseline.plus(other.baseline));
    }

    /** Returns the evidence of a promoted version from the start of its gray release, against the version before. */
    public Evidence sinceGrayRelease(Evidence staged, Evidence replaced) {
        return new Evidence(candidate.plus(staged.candidate), replaced.candidate);
    }
}
