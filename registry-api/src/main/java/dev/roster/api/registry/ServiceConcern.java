package dev.roster.api.registry;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The most severe reason why a service is not fully healthy, both as structured values and as a sentence.
 *
 * @param kind what it is
 * @param instances how many instances are affected
 * @param total how many the service has
 * @param check the check that most of these do not pass, null if no check is the cause
 * @param detail the most common reason among them, from a check or an operator; possibly empty
 * @param by name of the operator who caused it, null if none did
 * @param since since when the first of them has been affected, null if that is not known
 * @param shared what all of these have in common and no other instance has, possibly nothing: it may be the cause
 * @param text the same as a sentence in English
 * @param lost true if the kind is {@link ConcernKind#NO_INSTANCE} and the service has had instances, otherwise null
 * @param callers the services that have called it in the last five minutes, if the kind is
 *     {@link ConcernKind#NO_INSTANCE}; null if none are known
 * @param crashed true if the last instance has crashed, or with {@link ConcernKind#WARNING} if some have lately and were
 *     not replaced; otherwise null
 */
public record ServiceConcern(ConcernKind kind, int instances, int total, @Nullable String check, String detail,
        @Nullable String by, @Nullable Instant since, List<SharedTrait> shared, String text, @Nullable Boolean lost,
        @Nullable List<String> callers, @Nullable Boolean crashed) {
    public ServiceConcern {
        shared = List.copyOf(shared);
        callers = callers == null ? null : List.copyOf(callers);
    }
}
