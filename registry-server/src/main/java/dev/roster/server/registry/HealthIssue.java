package dev.roster.server.registry;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why a service is not simply well: the worst that holds of it, with the values from which anybody can make a sentence in words of
 * his own.
 *
 * @param kind what it is
 * @param instances how many instances it is about
 * @param total how many the service has
 * @param check the check that most of these do not pass; null if it is no check
 * @param detail what most of them give as the reason: what a check or an operator said; possibly empty
 * @param by name of the operator who has decided so; null if nobody has
 * @param since since when the first of them is so; null if that is not known
 * @param shared what all of these have in common and no other instance has, possibly nothing
 */
public record HealthIssue(Kind kind, int instances, int total, @Nullable String check, String detail,
        @Nullable String by,
        @Nullable Instant since, List<SharedTrait> shared) {
    public HealthIssue {
        shared = List.copyOf(shared);
    }

    /** What is not simply well; the earlier, the worse. */
    public enum Kind {
        /** Instances are meant to serve, and none is able to. */
        NONE_UP(Need.ATTENTION),
        /** So few are healthy that callers are given those that failed, too. */
        PROTECTED(Need.ATTENTION),
        /** Some are not able to do their work. */
        DOWN(Need.ATTENTION),
        /** Some change so often that they stay out until they are steady. */
        FLAPPING(Need.ATTENTION),
        /** None serves yet; some are starting. */
        STARTING(Need.ATTENTION),
        /** Some are ready, but something is not as it should be. */
        WARNING(Need.ATTENTION),
        /** It is defined, and has no instance. */
        NO_INSTANCE(Need.ATTENTION),
        /** Some are on a host that is being worked on. */
        MAINTENANCE(Need.ON_PURPOSE),
        /** Some were taken out of use. */
        OUT_OF_SERVICE(Need.ON_PURPOSE),
        /** Some are about to leave. */
        DRAINING(Need.ON_PURPOSE),
        /** Of some an operator has set the weight, or that they are healthy. */
        OVERRIDDEN(Need.ON_PURPOSE);

        private final Need need;

        Kind(Need need) {
            this.need = need;
        }

        /** Returns whether somebody should look at it. */
        public Need need() {
            return need;
        }
    }

    /** Whether a service needs somebody; the earlier, the more. */
    public enum Need {
        /** Somebody should look. */
        ATTENTION,
        /** Not everything serves, because somebody wanted it so. */
        ON_PURPOSE,
        /** Nothing is to be done. */
        WELL
    }

    /** Returns it as a sentence. */
    public String text() {
        String some = instances + " of " + total + (total == 1 ? " instance " : " instances ");
        String is = instances == 1 ? "is " : "are ";
        return switch (kind) {
            case NONE_UP -> "none of " + total + " takes traffic" + why();
            case PROTECTED -> some + is + "down, which is so many that callers are given them, too" + why();
            case DOWN -> some + is + "down" + why() + alike();
            case FLAPPING -> some + (instances == 1 ? "changes" : "change")
                    + " too often, and is kept out until it is steady" + why();
            case STARTING -> "none takes traffic yet: " + some + is + "starting";
            case WARNING -> some + (instances == 1 ? "warns" : "warn") + why();
            case NO_INSTANCE -> "it is defined and has no instance";
            case MAINTENANCE -> some + is + "on a host in maintenance" + why();
            case OUT_OF_SERVICE -> some + is + "out of service" + why();
            case DRAINING -> some + is + "draining" + why();
            case OVERRIDDEN -> some + is + "as an operator has set it" + why();
        };
    }

    private String why() {
        if (check == null) {
            return detail.isEmpty() ? "" : ": " + detail;
        }
        return ": check " + check + (detail.isEmpty() ? "" : " says " + detail);
    }

    private String alike() {
        if (shared.isEmpty()) {
            return "";
        }
        SharedTrait first = shared.getFirst();
        return "; no other has " + first.kind().name().toLowerCase(Locale.ROOT) + ' ' + first.value();
    }
}
