package dev.roster.spring.actuator;

import dev.roster.client.InstanceKeeper;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.TokenStatus;
import dev.roster.client.WatchStatus;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.registration.RegistrationState;
import dev.roster.spring.registration.RosterRegistration;
import dev.roster.spring.registration.RosterServiceRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * The application's connection to Roster. {@code UNKNOWN} while Roster is unreachable or denies access, or the instance
 * is not registered. By Boot's default order that does not make the application unhealthy.
 */
final class RosterHealthIndicator extends AbstractHealthIndicator {
    private final RosterClient client;
    private final List<RosterServiceRegistry> registries;
    private final @Nullable ImportedItems items;

    RosterHealthIndicator(RosterClient client, List<RosterServiceRegistry> registries, @Nullable ImportedItems items) {
        this.items = items;
        this.client = client;
        this.registries = registries;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        builder.up();
        WatchStatus stream = client.watch().status();
        builder.withDetail("connected", stream.connected());
        if (stream.connected()) {
            builder.withDetail("address", String.valueOf(stream.address())).withDetail("revision", stream.revision());
        }
        RosterException failure = stream.failure();
        if (failure != null) {
            builder.unknown().withDetail("since", stream.since().toString()).withDetail("reason",
                    String.valueOf(failure.getMessage()));
        }
        if (items != null) {
            items.imports().forEach(item -> item.startNote()
                    .ifPresent(note -> builder.withDetail("config/" + item.name().shownIn(items.namespace()), note)));
        }
        client.tokenStatus().ifPresent(token -> report(token, builder));
        for (RosterServiceRegistry registry : registries) {
            for (RegistrationState state : registry.states()) {
                InstanceKeeper keeper = state.keeper();
                if (keeper != null) {
                    report(keeper, builder);
                } else {
                    RosterRegistration registration = state.registration();
                    builder.unknown().withDetail(registration.getServiceId() + "/" + registration.getInstanceId(),
                            state.status());
                }
            }
        }
    }

    private static void report(InstanceKeeper keeper, Health.Builder builder) {
        builder.withDetail(keeper.service() + "/" + keeper.id(), keeper.state().name());
        if (keeper.state() != InstanceKeeper.State.REGISTERED) {
            builder.unknown();
        }
    }

    private static void report(TokenStatus token, Health.Builder builder) {
        builder.withDetail("tokenExpiresAt", token.life().expiresAt().toString());
        String warning = token.warning();
        if (warning != null) {
            builder.withDetail("tokenWarning", warning);
        }
    }
}
