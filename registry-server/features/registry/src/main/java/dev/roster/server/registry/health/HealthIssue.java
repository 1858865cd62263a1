package dev.roster.server.registry.health;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The worst issue of a service, as structured values from which clients can build their own message.
 *
 * @param kind the type of issue
 * @param instances number of affected instances
 * @param total how many the service has
 * @param check the check that most of them fail; null if no check is the cause
 * @param detail the most frequent check output or operator reason; possibly empty
 * @param by the operator who caused it; null if none did
 * @param since the earliest status change among them; null if unknown
 * @param shared traits that only the affected instances have, all of them; possibly empty
 * @param callers the services that call it although it has no instance; possibly empty
 * @param crashed whether the instances have crashed and are no longer registered; the kind is then LOST or WARNING
 */
public record HealthIssue(Kind kind, int instances, int total, @Nullable String check, String detail,
        @Nullable String by,
        @Nullable Instant since, List<SharedTrait> shared, List<String> callers, boolean crashed) {
    public HealthIssue {
        shared = List.copyOf(shared);
        callers = List.copyOf(callers);
    }

    /** Creates an issue without callers. */
    public HealthIssue(Kind kind, int instances, int total, @Nullable String check, String detail, @Nullable String by,
            @Nullable Instant since, List<SharedTrait> shared) {
        this(kind, instances, total, check, detail, by, since, shared, List.of(), false);
    }

    /** Types of issue, worst first. */
    public enum Kind {
        /** Instances are meant to serve, and none is able to. */
        NONE_UP(Need.ATTENTION),
        /** It has had instances, has none now, and is not retired. */
        LOST(Need.ATTENTION),
        /** It is called, and has never had an instance or is retired. */
        MISSING(Need.ATTENTION),
        /** So few are healthy that lookups also return the failed ones. */
        PROTECTED(Need.ATTENTION),
        /** Some instances are down. */
        DOWN(Need.ATTENTION),
        /** Some are flapping and kept out of traffic until they are stable. */
        FLAPPING(Need.ATTENTION),
        /** None serves yet; some are starting. */
        STARTING(Need.ATTENTION),
        /** Some are ready but degraded. */
        WARNING(Need.ATTENTION),
        /** It is defined, and has no instance. */
        NO_INSTANCE(Need.ATTENTION),
        /** Some are on a host in maintenance. */
        MAINTENANCE(Need.ON_PURPOSE),
        /** Some were taken out of use. */
        OUT_OF_SERVICE(Need.ON_PURPOSE),
        /** Some are about to leave. */
        DRAINING(Need.ON_PURPOSE),
        /** An operator has overridden the weight of some, or forced them healthy. */
        OVERRIDDEN(Need.ON_PURPOSE);

        private final Need need;

        Kind(Need need) {
            this.need = need;
        }

        public Need need() {
            return need;
        }
    }

    /** Whether a service needs an operator's attention, most urgent first. */
    public enum Need {
        /** An operator should investigate. */
        ATTENTION,
        /** The deviation is intentional. */
        ON_PURPOSE,
        /** No action is needed. */
        WELL
    }

    /** Returns it as a sentence. */
    public String text() {
        String some = instances + " of " + total + (total == 1 ? " instance " : " instances ");
        String is = instances == 1 ? "is " : "are ";
        return switch (kind) {
            case NONE_UP -> "none of " + total + " is healthy" + why();
            case PROTECTED -> some + is + "down, which is so many that callers are given them, too" + why();
            case DOWN -> some + is + "down" + why() + alike();
            case FLAPPING -> some + (instances == 1 ? "changes" : "change")
                    + " too often, and is kept out until it is steady" + why();
            case STARTING -> "none takes traffic yet: " + some + is + "starting";
            case WARNING -> crashed
                    ? some + "crashed, and no other has taken the place"
                    : some + (instances == 1 ? "warns" : "warn") + why();
            case LOST -> "it has lost its last instance" + (crashed ? " by a crash" : "")
                    + (callers.isEmpty() ? "" : ", and " + calledBy());
            case MISSING -> "it has no instance, and " + calledBy();
            case NO_INSTANCE -> "it is defined and has no instance";
            case MAINTENANCE -> some + is + "on a host in maintenance" + why();
            case OUT_OF_SERVICE -> some + is + "out of service" + why();
            case DRAINING -> some + is + "draining" + why();
            case OVERRIDDEN -> some + is + "as an operator has set it" + why();
        };
    }

    private String calledBy() {
        return "is called by " + String.join(", ", callers);
    }

    private String why() {
        if (check == null) {
            return detail.isEmpty() ? "" : ": " + detail;
        }
        return detail.isEmpty() ? ": the check " + check + " fails" : ": check " + check + " says " + detail;
    }

    private String alike() {
        if (shared.isEmpty()) {
            return "";
        }
        SharedTrait first = shared.getFirst();
        return "; no other has " + first.kind().name().toLowerCase(Locale.ROOT) + ' ' + first.value();
    }
}
