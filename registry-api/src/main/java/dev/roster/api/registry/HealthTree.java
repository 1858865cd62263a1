package dev.roster.api.registry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an application's health check.
 *
 * @param status the overall status, such as {@code UP}; 1 to 32 characters
 * @param group the health group that was checked, null for the whole health
 * @param components at most 64, of which at most 10 keep their reason
 * @param omitted how many further components there are
 */
public record HealthTree(String status, @Nullable String group, List<ComponentHealth> components, Integer omitted) {

    /** Limit (Service discovery): Health components in an instance's report. */
    public static final int MAX_COMPONENTS = 64;

    /** Longest status. */
    public static final int MAX_STATUS_CHARACTERS = 32;

    static final String UP = "UP";

    @SuppressWarnings("BoxingComparator")
    private static final Comparator<ComponentHealth> BY_IMPORTANCE = Comparator.comparing(ComponentHealth::up)
            .thenComparing(ComponentHealth::ignored).thenComparing(component -> component.path().split("/").length)
            .thenComparing(ComponentHealth::path);

    public HealthTree {
        components = components == null ? List.of() : List.copyOf(components);
        omitted = omitted == null ? 0 : omitted;
    }

    /**
     * Returns a copy within the limits, ordered by path, with credentials masked. Healthy components are omitted first,
     * and lose their reason.
     */
    public HealthTree masked() {
        List<ComponentHealth> kept = new ArrayList<>();
        int reasons = 0;
        for (ComponentHealth component : components.stream().sorted(BY_IMPORTANCE).limit(MAX_COMPONENTS).toList()) {
            boolean withReason = !component.up() && reasons < FailingIndicator.MAX_INDICATORS;
            FailingIndicator masked = new FailingIndicator(component.path(), withReason ? component.reason() : null)
                    .masked();
            reasons += masked.message() == null ? 0 : 1;
            kept.add(new ComponentHealth(masked.name().isEmpty() ? "?" : masked.name(), code(component.status()),
                    masked.message(), component.ignored()));
        }
        kept.sort(Comparator.comparing(ComponentHealth::path));
        return new HealthTree(code(status),
                group == null ? null : CredentialMask.apply(group, FailingIndicator.MAX_NAME_CHARACTERS), kept,
                omitted + components.size() - kept.size());
    }

    private static String code(String status) {
        String line = CredentialMask.apply(status, MAX_STATUS_CHARACTERS);
        return line.isEmpty() ? "UNKNOWN" : line;
    }
}
