package dev.roster.server.rollout.analysis;

/**
 * Bounds of a proportion that hold at all sample sizes at once, so they may be checked after every report. An ordinary
 * confidence interval that is checked again and again is certain to fail some time.
 *
 * <p>This is Robbins' mixture martingale (Ann. Math. Statist. 41, 1970) with the Jeffreys prior, whose likelihood is at
 * least the maximum likelihood divided by 2√n (Krichevsky and Trofimov). By Ville's inequality, the probability that
 * {@code n · KL(k/n, p)} ever exceeds {@code ln(2√n / α)} for the true {@code p} is at most α.
 */
final class ConfidenceSequence {
    /** A step relies on four bounds, so with independent calls at most 1 in 1,000 good steps is rolled back. */
    private static final double ALPHA = 0.001 / 4;

    private static final int BISECTIONS = 30;

    private ConfidenceSequence() {}

    static double lower(long hits, long trials) {
        return 1 - upper(trials - hits, trials);
    }

    static double upper(long hits, long trials) {
        if (hits == trials) {
            return 1;
        }
        double observed = (double) hits / trials;
        double radius = Math.log(2 * Math.sqrt((double) trials) / ALPHA) / trials;
        double inside = observed;
        double outside = 1;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (inside + outside) / 2;
            if (entropyTerm(observed, middle) + entropyTerm(1 - observed, 1 - middle) > radius) {
                outside = middle;
            } else {
                inside = middle;
            }
        }
        return outside;
    }

    private static double entropyTerm(double observed, double assumed) {
        return observed == 0 ? 0 : observed * Math.log(observed / assumed);
    }
}
