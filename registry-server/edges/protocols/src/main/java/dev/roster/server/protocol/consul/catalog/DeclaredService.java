package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service definition of a Consul client, convertible to and from a {@link Registration}. It is identified by node and
 * id. The names of details and aliases are stored, so they must never change.
 *
 * @param details the origin's details, without those of checks
 */
record DeclaredService(ForeignRegistration declared, double weight, Map<String, String> details,
        List<DeclaredCheck> checks) {
    /** The address from which it was registered with the agent. */
    static final String AGENT = "agent";

    /** The host of the {@link HostAgent} that reports on it. */
    static final String AGENT_HOST = "agentHost";

    /** The digest of the definition that this agent was last given. */
    static final String AGENT_STAMP = "agentStamp";

    /** Who has registered it with the agent, unless that was anonymous. */
    static final String REGISTERED_BY = "registeredBy";

    /** The name of the file that defines it. */
    static final String FILE = "file";

    /** Marks one of the {@link NodeCheckInstances}. As an alias, it also finds the services with their results. */
    static final String NODE_CHECK = "ofNode";

    /** Where it is reached, if its address is no valid host name. */
    private static final String FALLBACK_HOST = "fallbackHost";

    static final String MAINTENANCE = "maintenance";
    static final String NODE_MAINTENANCE = "nodeMaintenance";
    static final String TAG_OVERRIDE = "enableTagOverride";
    static final String TAGGED_ADDRESS_PREFIX = "taggedAddress.";

    DeclaredService {
        if (checks.size() > Registration.MAX_CHECKS) {
            throw new InvalidArgumentException("Checks", checks.size() + " checks",
                    "at most " + Registration.MAX_CHECKS + ", with those that the service has already"
                            + (details.containsKey(AGENT_HOST) ? " and the agent's serfHealth" : ""));
        }
        details = Map.copyOf(details);
        checks = List.copyOf(checks);
    }

    /** Returns the definition of an instance, empty if there is none or it has another origin. */
    static Optional<DeclaredService> of(@Nullable RegisteredInstance instance) {
        if (instance == null || instance.origin(ConsulTraits.PROTOCOL) == null) {
            return Optional.empty();
        }
        Map<String, String> details = new HashMap<>(ConsulTraits.details(instance));
        details.keySet().removeIf(name -> name.startsWith(DeclaredCheck.OWN));
        return Optional
                .of(new DeclaredService(ForeignRegistration.of(instance), instance.registration().traits().weight(),
                        details, DeclaredCheck.of(instance)));
    }

    static String idAlias(String id) {
        return "id:" + id;
    }

    static String checkAlias(String id) {
        return "check:" + id;
    }

    /** Lets a report find its check without scanning the thousands of siblings that may have the same id. */
    static String reportAlias(String id, String agent) {
        return "ttl-check:" + id + " from " + agent;
    }

    static String agentAlias(String address) {
        return "agent:" + address;
    }

    static String nodeCheckAlias(String agent) {
        return "node-check:" + agent;
    }

    boolean isNodeCheck() {
        return details.containsKey(NODE_CHECK);
    }

    String id() {
        return declared.id();
    }

    String node() {
        return details.getOrDefault(ConsulTraits.NODE,
                details.getOrDefault(ConsulTraits.AGENT_NODE, ConsulTraits.nodeOf(ForeignNames.host(declared.host()))));
    }

    InstanceKey key(NamespaceName namespace) {
        return declared.key(namespace, ForeignNames.fold(node()));
    }

    /** Returns a copy with a detail; null removes it. */
    DeclaredService with(String detail, @Nullable String value) {
        Map<String, String> changed = new HashMap<>(details);
        changed.compute(detail, (_, _) -> value);
        return new DeclaredService(declared, weight, changed, checks);
    }

    /** Returns a copy that belongs to the caller's agent. */
    DeclaredService from(Caller caller) {
        return with(AGENT, caller.address())
                .with(REGISTERED_BY, caller.name().equals(Caller.ANONYMOUS) ? null : caller.name())
                .orAt(caller.address());
    }

    /** Returns a copy that is reached at a host if its own address is invalid. */
    DeclaredService orAt(String host) {
        return with(FALLBACK_HOST, ForeignNames.isHost(declared.host()) ? null : host);
    }

    /** Returns a copy with other {@link NodeCheckInstances#results}. */
    DeclaredService withNodeResults(Map<String, String> results) {
        Map<String, String> changed = new HashMap<>(details);
        changed.keySet().removeIf(name -> name.startsWith(DeclaredCheck.COPIED));
        changed.putAll(results);
        return new DeclaredService(declared, weight, changed, checks);
    }

    /** Returns a copy with more checks; each replaces one with the same id. */
    DeclaredService withChecks(List<DeclaredCheck> added) {
        Map<String, DeclaredCheck> all = new LinkedHashMap<>();
        Stream.concat(checks.stream(), added.stream()).forEach(check -> all.put(check.id(), check));
        return new DeclaredService(declared, weight, details, List.copyOf(all.values()));
    }

    DeclaredService withoutCheck(String id) {
        return new DeclaredService(declared, weight, details,
                checks.stream().filter(check -> !check.id().equals(id)).toList());
    }

    /** Returns a copy on a declared node. If it was at the node's address, it follows a change of that address. */
    DeclaredService on(String node, String address, Map<String, String> meta) {
        Map<String, String> changed = new HashMap<>(details);
        changed.keySet().removeIf(name -> name.startsWith(ConsulTraits.NODE_META_PREFIX));
        meta.forEach((name, value) -> changed.put(ConsulTraits.NODE_META_PREFIX + name, value));
        changed.put(ConsulTraits.NODE, node);
        boolean moves = declared.host().equals(changed.put(ConsulTraits.NODE_ADDRESS, address));
        return new DeclaredService(new ForeignRegistration(declared.service(), id(), moves ? address : declared.host(),
                declared.port(), declared.tags(), declared.metadata()), weight, changed, checks);
    }

    /** Returns a copy with what survives a re-registration: maintenance, and other checks unless they are replaced. */
    DeclaredService after(DeclaredService before, boolean replaceChecks) {
        // No agent would report on its checks any more.
        boolean hasLeftAgent = !Objects.equals(details.get(AGENT_HOST), before.details.get(AGENT_HOST));
        List<DeclaredCheck> kept = before.checks.stream()
                .filter(check -> !replaceChecks && !(hasLeftAgent && check.isRunByAgent())).toList();
        Map<String, String> all = new HashMap<>(details);
        kept.stream().filter(check -> checks.stream().noneMatch(redefined -> redefined.id().equals(check.id())))
                .map(DeclaredService::resumable).forEach(name -> all.computeIfAbsent(name, before.details::get));
        return new DeclaredService(declared, weight, all, kept)
                .withChecks(checks).with(MAINTENANCE, before.details.get(MAINTENANCE))
                .with(NODE_MAINTENANCE, before.details.get(NODE_MAINTENANCE));
    }

    private static String resumable(DeclaredCheck check) {
        return ResumableCheck.DETAIL + ForeignNames.check(check.id()).value();
    }

    /** The names in the metadata are those that Spring Cloud gives them. */
    Registration registration() {
        Map<String, String> all = new HashMap<>(details);
        List<String> inUse = checks.stream().filter(DeclaredCheck::isRunByAgent).map(DeclaredService::resumable)
                .toList();
        all.keySet().removeIf(name -> name.startsWith(ResumableCheck.DETAIL) && !inUse.contains(name));
        List<Check> judged = new ArrayList<>();
        DeclaredCheck.write(DeclaredCheck.OWN, checks, all);
        for (DeclaredCheck one : checks) {
            if (one.result() instanceof DeclaredCheck.Judged(Check check)) {
                judged.add(check);
            }
        }
        Map<String, String> meta = declared.metadata();
        boolean secure = Boolean.parseBoolean(meta.get("secure")) || declared.tags().contains("secure=true");
        return new Registration(declared.orAt(details.get(FALLBACK_HOST)).endpoint(secure, Map.of()), null, status(),
                declared.traits(meta.get("zone"), null, meta.get("version"), weight), judged,
                declared.origin(ConsulTraits.PROTOCOL, all, aliases()));
    }

    private InstanceStatus status() {
        if (details.containsKey(MAINTENANCE) || details.containsKey(NODE_MAINTENANCE)) {
            return InstanceStatus.OUT_OF_SERVICE;
        }
        CheckStatus worst = Stream.concat(checks.stream(), DeclaredCheck.copied(details).stream())
                .map(check -> check.result() instanceof DeclaredCheck.Fixed fixed
                        ? fixed.status()
                        : CheckStatus.PASSING)
                .max(Comparator.naturalOrder()).orElse(CheckStatus.PASSING);
        return switch (worst) {
            case PASSING -> InstanceStatus.UP;
            case WARNING -> InstanceStatus.WARNING;
            case CRITICAL -> InstanceStatus.DOWN;
        };
    }

    private Set<String> aliases() {
        Set<String> aliases = new HashSet<>(Set.of(idAlias(id())));
        checks.stream().filter(check -> !ShownInstance.isNodeAlive(check))
                .forEach(check -> aliases.add(checkAlias(check.id())));
        aliases.add(details.containsKey(ConsulTraits.NODE)
                ? ConsulTraits.nodeAlias(node())
                : agentAlias(ForeignNames.host(declared.host())));
        String agent = details.get(AGENT);
        if (agent != null) {
            aliases.add(agentAlias(agent));
            checks.stream().filter(check -> check.type().equals("ttl"))
                    .forEach(check -> aliases.add(reportAlias(check.id(), agent)));
        }
        String host = details.get(AGENT_HOST);
        if (host != null) {
            aliases.add(agentAlias(host));
            if (isNodeCheck()) {
                aliases.add(nodeCheckAlias(host));
            }
        }
        if (details.containsKey(ConsulTraits.AGENT_NODE)) {
            aliases.add(ConsulTraits.nodeAlias(node()));
        }
        if (isNodeCheck()) {
            aliases.add(nodeCheckAlias(agent == null ? ForeignNames.host(declared.host()) : agent));
        }
        if (isNodeCheck() || !DeclaredCheck.copied(details).isEmpty()) {
            aliases.add(NODE_CHECK);
        }
        if (details.containsKey(FILE)) {
            aliases.add(FILE);
        }
        return aliases;
    }
}
