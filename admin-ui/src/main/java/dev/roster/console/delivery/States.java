package dev.roster.console.delivery;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Presents clients and their states in templates, as {@code @consoleStates}. */
@Component("consoleStates")
public final class States {

    /** Returns the name that a client is shown by: its id in the registry, if it reports one. */
    public static String id(ItemClient client) {
        return Objects.requireNonNullElse(client.instance(), client.client());
    }

    /** Returns a client's state; without one, whether it has loaded or rejected the version. */
    public static ClientState state(ItemClient client) {
        return Objects.requireNonNullElse(client.state(),
                client.errors().isEmpty() ? ClientState.LOADED : ClientState.REJECTED);
    }

    /** Returns whether a client's errors are about a rotated secret, in a version that it has applied. */
    public boolean rejectsRotation(@Nullable ItemClient client) {
        return client != null && Objects.equals(client.olderSecrets(), true)
                && client.fetchedVersion() == client.appliedVersion();
    }

    /** Returns the clients of an item by state. */
    public StateCounts counts(AdoptionSummary item) {
        return StateCounts.of(item);
    }

    /** Returns the class of the mark of a client's or a property's state. Only what is known to be in effect is green. */
    public String style(Enum<?> state) {
        return switch (ClientState.valueOf(state.name())) {
            case REJECTED, NEEDS_RESTART, OVERRIDDEN -> "warning";
            case UNKNOWN, LOADED, NOT_USED -> "starting";
            case IN_EFFECT -> "up";
        };
    }

    /** Returns a client's most urgent properties, except the rejected ones, which its errors name. */
    public List<PropertyReport> properties(ItemClient client, int most) {
        return listed(client).stream().filter(one -> one.state() != PropertyState.REJECTED).limit(most).toList();
    }

    /** Returns how many reported properties {@link #properties} leaves out, without the rejected ones. */
    public int omitted(ItemClient client, int most) {
        return Objects.requireNonNullElse(client.propertyCount(), 0) - properties(client, most).size()
                - (int) listed(client).stream().filter(one -> one.state() == PropertyState.REJECTED).count();
    }

    private static List<PropertyReport> listed(ItemClient client) {
        return Objects.requireNonNullElse(client.properties(), List.of());
    }
}
