package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.security.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a service id to an instance. Consul has an agent per host, and ids are unique only there: Spring gives all
 * instances of an application the same one. So the services of a client's agent are those registered from its address,
 * or located at it.
 */
final class Agents {
    private static final Comparator<RegisteredInstance> BY_AGE = Comparator.comparing(RegisteredInstance::registeredAt);
    private static final Pattern ADDRESS = Pattern.compile("(?i)localhost|[0-9.]+|.*:.*");

    private final boolean shared;
    private final OperatorWarnings troubles;
    private final @Nullable String agentHost;

    /** With a shared agent, every client also reaches the services of all others. */
    Agents(boolean shared, OperatorWarnings troubles) {
        this(shared, troubles, null);
    }

    private Agents(boolean shared, OperatorWarnings troubles, @Nullable String agentHost) {
        this.shared = shared;
        this.troubles = troubles;
        this.agentHost = agentHost;
    }

    /** Returns the view of a request. Behind a {@link HostAgent}, it omits the services of other such agents. */
    Agents of(Request request) {
        return new Agents(shared, troubles, request.agentHost());
    }

    private boolean isOnThisHost(RegisteredInstance instance) {
        return agentHost == null
                || agentHost.equals(ConsulTraits.details(instance).getOrDefault(DeclaredService.AGENT_HOST, agentHost));
    }

    /** Servers may see one {@link HostAgent} at several addresses. */
    private boolean isOfThisAgent(RegisteredInstance instance) {
        return agentHost != null && has(instance, DeclaredService.AGENT_HOST, agentHost);
    }

    /** Returns the services of a caller's agent, the oldest first. */
    List<RegisteredInstance> services(RegistrySnapshot snapshot, Caller caller) {
        return instances(snapshot, caller).filter(instance -> !NodeCheckInstances.isNodeCheck(instance)).toList();
    }

    /** Returns its services and its {@link NodeCheckInstances}. */
    Stream<RegisteredInstance> instances(RegistrySnapshot snapshot, Caller caller) {
        return (shared ? Registrar.all(snapshot).filter(Agents::hasAgent) : atAddress(snapshot, caller).stream())
                .filter(instance -> isOnThisHost(instance) && !isOfAnotherNomad(instance, caller)).sorted(BY_AGE);
    }

    /** A Nomad client deregisters every service of its agent that has Nomad's prefix and that it does not run. */
    private static boolean isOfAnotherNomad(RegisteredInstance instance, Caller caller) {
        String user = ConsulTraits.details(instance).getOrDefault(DeclaredService.REGISTERED_BY, caller.name());
        return !user.equals(caller.name()) && ForeignRegistration.of(instance).id().startsWith("_nomad-");
    }

    /** Returns whether another agent has registered an instance, so that the caller must not replace it. */
    boolean isOfAnother(RegisteredInstance instance, Caller caller, int port) {
        return !shared && !isOfThisAgent(instance) && !mayHaveMoved(instance, port)
                && !ConsulTraits.details(instance).getOrDefault(DeclaredService.AGENT, caller.address())
                        .equals(caller.address());
    }

    /**
     * A pod can keep its host name and return with another IP address. Without a TTL check its old entry would pass
     * for ever, so it has to be replaced.
     */
    private static boolean mayHaveMoved(RegisteredInstance instance, int port) {
        return !ADDRESS.matcher(host(instance)).matches() && ConsulTraits.port(instance) == port
                && DeclaredCheck.of(instance).stream().noneMatch(check -> check.type().equals("ttl"));
    }

    List<RegisteredInstance> atAddress(RegistrySnapshot snapshot, Caller caller) {
        return Stream.concat(ofAgent(snapshot, caller.address()).filter(this::isOnThisHost),
                agentHost == null ? Stream.empty() : ofAgent(snapshot, agentHost).filter(this::isOfThisAgent))
                .distinct().toList();
    }

    private static Stream<RegisteredInstance> ofAgent(RegistrySnapshot snapshot, String address) {
        return snapshot.withAlias(ConsulTraits.PROTOCOL, DeclaredService.agentAlias(address)).stream();
    }

    /** Returns the agent's service with an alias: the last registered, which in Consul replaces the others. */
    Optional<RegisteredInstance> latest(RegistrySnapshot snapshot, Caller caller, String alias) {
        List<RegisteredInstance> found = candidates(snapshot, caller, alias);
        if (found.size() > 1) {
            troubles.note(OperatorWarnings.Kind.AMBIGUOUS_ID, caller, ambiguity(alias, found));
        }
        return found.stream().max(BY_AGE);
    }

    /** Tells whether the caller's agent has registered another service with the id since this one. */
    boolean isOvertaken(RegistrySnapshot snapshot, Caller caller, String id, RegisteredInstance service) {
        return candidates(snapshot, caller, DeclaredService.idAlias(id)).stream()
                .anyMatch(other -> BY_AGE.compare(other, service) > 0);
    }

    /** Returns the {@link #latest} for a change that must hit no other instance: all earlier ones must be down. */
    Optional<RegisteredInstance> only(RegistrySnapshot snapshot, Caller caller, String alias) {
        Optional<RegisteredInstance> latest = latest(snapshot, caller, alias);
        List<RegisteredInstance> found = candidates(snapshot, caller, alias);
        if (found.stream().anyMatch(other -> other.status() != InstanceStatus.DOWN
                && !other.key().equals(latest.orElseThrow().key()))) {
            throw new ConsulError(409, ambiguity(alias, found));
        }
        return latest;
    }

    /**
     * Returns the one service with an alias that the caller has registered through another gateway. For check reports
     * only: a deregistration that is sent twice would remove the last sibling.
     */
    Optional<RegisteredInstance> registeredElsewhere(RegistrySnapshot snapshot, Caller caller, String alias) {
        List<RegisteredInstance> found = snapshot.withAlias(ConsulTraits.PROTOCOL, alias).stream()
                .filter(instance -> isOnThisHost(instance)
                        && has(instance, DeclaredService.REGISTERED_BY, caller.name()))
                .toList();
        return found.size() == 1 && !has(found.getFirst(), DeclaredService.AGENT, host(found.getFirst()))
                ? Optional.of(found.getFirst())
                : Optional.empty();
    }

    private List<RegisteredInstance> candidates(RegistrySnapshot snapshot, Caller caller, String alias) {
        List<RegisteredInstance> all = snapshot.withAlias(ConsulTraits.PROTOCOL, alias).stream()
                .filter(Agents::hasAgent).filter(this::isOnThisHost).toList();
        List<RegisteredInstance> own = all.stream()
                .filter(instance -> isOfThisAgent(instance) || has(instance, DeclaredService.AGENT, caller.address()))
                .toList();
        if (own.isEmpty()) {
            own = all.stream().filter(instance -> host(instance).equals(caller.address())).toList();
        }
        return shared && own.isEmpty() ? all : own;
    }

    private static boolean hasAgent(RegisteredInstance instance) {
        return instance.origin(ConsulTraits.PROTOCOL) != null
                && !ConsulTraits.details(instance).containsKey(ConsulTraits.NODE);
    }

    private static boolean has(RegisteredInstance instance, String detail, String value) {
        return value.equals(ConsulTraits.details(instance).get(detail));
    }

    private static String host(RegisteredInstance instance) {
        return instance.registration().endpoint().host();
    }

    private static String ambiguity(String alias, List<RegisteredInstance> found) {
        return found.size() + " services of this agent have the " + alias.replaceFirst(":", " ")
                + ", such as on the nodes "
                + ConsulTraits.node(found.getFirst()) + " and " + ConsulTraits.node(found.getLast())
                + ". Give each an ID of its own, and remove old ones by /v1/catalog/deregister";
    }
}
