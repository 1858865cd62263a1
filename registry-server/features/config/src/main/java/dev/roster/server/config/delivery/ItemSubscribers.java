package dev.roster.server.config.delivery;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientHealth.Standing;
import dev.roster.server.config.delivery.ClientHealth.State;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The clients of an item on all members, at one moment.
 *
 * @param count how many there are, including mere readers
 * @param named those that are known by name and count toward a verdict, with their standing in the registry
 * @param complete whether all are known by name
 */
public record ItemSubscribers(int count, List<Count> versions, Map<Client, Standing> named, boolean complete) {

    public Count of(long version) {
        return versions.stream().filter(one -> one.version() == version).findFirst().orElse(Count.none(version));
    }

    /** Returns whether any client can report on a new version. */
    public boolean canReport() {
        return !named.isEmpty() || !complete;
    }

    /** Returns the named ones, unless the registry has them as unhealthy, crashed or out of service. */
    public List<Client> serving() {
        return in(EnumSet.of(State.SERVING, State.UNREGISTERED));
    }

    /** Returns the named ones that are not known to have ended. */
    public List<Client> alive() {
        return in(EnumSet.complementOf(EnumSet.of(State.CRASHED, State.STOPPED)));
    }

    /** Describes the deletion of their item. Other members name only some of their clients. */
    public Deletion deletionOf(ItemKey item) {
        return new Deletion(item.name().value(), List.of("item " + item),
                alive().stream().map(one -> (one.application() == null ? "" : one.application() + "/") + one.id())
                        .sorted().toList(),
                List.of(), complete ? null : count + " clients subscribe to it", null);
    }

    private List<Client> in(Set<State> states) {
        return named.entrySet().stream().filter(one -> states.contains(one.getValue().state())).map(Map.Entry::getKey)
                .toList();
    }
}
