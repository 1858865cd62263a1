package dev.roster.spring.config;

import java.util.function.Supplier;

/**
 * The current value of a constructor-bound {@code @ConfigurationProperties} type, such as a record or a Kotlin data
 * class. Inject it in place of the type itself:
 *
 * <pre>{@code
 * Payments(RefreshableProperties<Limits> limits) {
 *     this.limits = limits;
 * }
 *
 * boolean allows(int amount) {
 *     return amount <= limits.get().maxAmount();
 * }
 * }</pre>
 *
 * <p>All holders of an application switch together, once it has accepted a whole version of its configuration.
 *
 * @param <T> the type of a {@code @ConfigurationProperties} bean
 */
public final class RefreshableProperties<T> {
    // Not implemented by this class: Spring Cloud Function would take every holder for a source of messages.
    private final Supplier<T> current;

    RefreshableProperties(Supplier<T> current) {
        this.current = current;
    }

    /** Returns a holder whose value never changes, for tests. */
    public static <T> RefreshableProperties<T> of(T value) {
        return new RefreshableProperties<>(() -> value);
    }

    /** Returns the current value, bound and validated. Call it for each use, and don't keep the result. */
    public T get() {
        return current.get();
    }
}
