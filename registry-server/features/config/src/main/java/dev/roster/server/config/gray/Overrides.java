package dev.roster.server.config.gray;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ClientKey;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.PropertyStates;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changed properties of a gray release that its clients override. */
record Overrides(DeliveryReports reports, GrayRelease release) {
    /** As the starter words it. It reports this only after a change, so the other clients do not. */
    private static final Pattern BY_ITEM = Pattern.compile("set by item '(.*)'");

    /** Returns whether the item's other clients override them too: by their own report, or by importing the same item. */
    boolean holdForAllClients() {
        List<Adoption.Client> clients = reports.subscribers(release.item()).serving();
        List<PropertyStates.Property> changed = clients.stream().flatMap(Overrides::overridden)
                .filter(one -> one.version() == release.version()).distinct().toList();
        return !changed.isEmpty() && changed.stream().allMatch(property -> {
            Set<ClientKey> importing = importersOfOverrider(property);
            return clients.stream().allMatch(client -> importing.contains(client.key())
                    || overridden(client).anyMatch(one -> one.name().equals(property.name())));
        });
    }

    private Set<ClientKey> importersOfOverrider(PropertyStates.Property property) {
        Matcher item = BY_ITEM.matcher(Objects.requireNonNullElse(property.detail(), ""));
        return item.matches() && ItemName.isValid(item.group(1))
                ? reports.subscribers(new ItemKey(release.item().namespace(), new ItemName(item.group(1)))).serving()
                        .stream()
                        .map(Adoption.Client::key).collect(Collectors.toSet())
                : Set.of();
    }

    private static Stream<PropertyStates.Property> overridden(Adoption.Client client) {
        return client.report().properties().listed().stream().filter(one -> one.state() == DeliveryState.OVERRIDDEN);
    }
}
