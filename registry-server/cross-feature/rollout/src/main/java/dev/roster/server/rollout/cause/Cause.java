package dev.roster.server.rollout.cause;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change.Published;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The most likely cause of failing requests.
 *
 * @param service where it is
 * @param at when it happened; null if that is not known
 * @param changes the versions of items that cannot be told apart; for a gray release the staged one, for a rotation 0
 * @param subject the version of a canary or deployment, the host in maintenance, the health indicator, or the item of a rotation
 * @param instances those that fail or were lost, if these are not all
 * @param by the operator who drained them or began the maintenance
 * @param evidence in English; it quotes nothing but counts and names
 */
public record Cause(Kind kind, ServiceKey service, @Nullable Instant at, Set<Published> changes,
        @Nullable String subject, List<String> instances, @Nullable String by, @Nullable String evidence) {

    /** The API names them in lower case. */
    public enum Kind {
        CHANGE, GRAY_RELEASE, CANARY, DEPLOYMENT, ROTATION, RESTORE, MAINTENANCE, DRAIN, CRASH, STOP, UNHEALTHY, NO_INSTANCE,
        /** A health indicator fails, and its instances still get requests. */
        HEALTH_INDICATOR,
        /** Some instances fail, and others with the same code and items do not. */
        INSTANCE,
        /** Calls to the service fail, and it reports no failures itself. */
        UNREACHABLE, UNKNOWN,
        /** The reader may not know it. */
        HIDDEN
    }

    static Cause of(Kind kind, ServiceKey service) {
        return new Cause(kind, service, null, Set.of(), null, List.of(), null, null);
    }

    /** Returns what the failures of one incident have in common. */
    public Object identity() {
        if (!changes.isEmpty()) {
            return changes;
        }
        return kind == Kind.MAINTENANCE || kind == Kind.RESTORE
                ? List.of(service.namespace(), kind, String.valueOf(subject))
                : service;
    }

    /** Returns whether it has changed what the service's items deliver. */
    boolean changesItems() {
        return !changes.isEmpty() || kind == Kind.RESTORE;
    }

    /** Returns whether the service has lost instances, which its own health shows as well. */
    public boolean isLoss() {
        return kind.compareTo(Kind.MAINTENANCE) >= 0 && kind.compareTo(Kind.NO_INSTANCE) <= 0;
    }

    /** Returns it as an English sentence, without any value of an item. */
    String sentence() {
        String name = service.name().value();
        String some = instances.isEmpty()
                ? "its last instance"
                : (instances.size() == 1 ? "the instance " : "the instances ") + String.join(", ", instances);
        String when = at == null ? "" : " at " + at.truncatedTo(ChronoUnit.SECONDS);
        String versions = changes.stream().map(one -> "version " + one.version() + " of " + one.item().name())
                .sorted().collect(Collectors.joining(" and "));
        return switch (kind) {
            case CHANGE -> "The failures of " + name + " began with " + versions;
            case GRAY_RELEASE -> name + " fails with the gray release of " + versions;
            case CANARY -> name + " fails with its canary " + subject;
            case DEPLOYMENT -> name + " fails with its version " + subject;
            case ROTATION -> "The failures of " + name + " began with the rotation of a secret of " + subject + when;
            case RESTORE -> "The failures of " + name + " began with the restore of a backup" + when;
            case MAINTENANCE -> name + " lost " + some + when + " to the maintenance of " + subject + ", by " + by;
            case DRAIN -> name + " lost " + some + when + ": taken out of use" + (by == null ? "" : " by " + by);
            case CRASH -> name + " lost " + some + when + ": crashed or became unreachable";
            case STOP -> name + " lost " + some + when + ": stopped";
            case UNHEALTHY -> name + " lost " + some + when + ": "
                    + (subject == null ? "reported as down" : "the health check " + subject + " fails");
            case HEALTH_INDICATOR -> "The health indicator " + subject + " of " + name + " fails";
            case NO_INSTANCE -> name + " has no instance that takes requests";
            case INSTANCE -> name + " fails only on " + some;
            case UNREACHABLE -> name + " itself reports no failures, so the cause is unknown";
            case UNKNOWN -> "The cause in " + name + " is unknown";
            case HIDDEN -> "You may not read what has caused that";
        };
    }
}
