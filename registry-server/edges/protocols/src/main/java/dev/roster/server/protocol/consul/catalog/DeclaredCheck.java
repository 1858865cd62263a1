package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A check as a client of Consul has defined it.
 *
 * @param type Consul's check type, such as {@code ttl}; empty for one of the catalog
 */
record DeclaredCheck(String id, String name, String notes, String type, Result result) {
    /** Begins the details of a service's own checks. */
    static final String OWN = "check.";

    /** Begins the details that {@link NodeCheckInstances} copies to a service. */
    static final String COPIED = "nodeCheck.";

    /** Where the status comes from. */
    sealed interface Result {}

    /** The members run the check, or get reports on it. */
    record Judged(Check check) implements Result {}

    /**
     * The status is fixed until the check is registered again.
     *
     * @param ofNode whether it is about the node, each of whose services then has a copy
     */
    record Fixed(CheckStatus status, String output, boolean ofNode) implements Result {}

    /** Returns the checks of an instance that Consul's clients have registered. */
    static List<DeclaredCheck> of(RegisteredInstance instance) {
        return read(OWN, ConsulTraits.details(instance), instance.registration().checks());
    }

    /** Returns the results of its node's checks among the details of a service. */
    static List<DeclaredCheck> copied(Map<String, String> details) {
        return read(COPIED, details, List.of());
    }

    static Map<String, String> copiedDetails(Map<String, String> details) {
        return details.entrySet().stream().filter(detail -> detail.getKey().startsWith(COPIED))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static List<DeclaredCheck> read(String kind, Map<String, String> details, List<Check> running) {
        List<DeclaredCheck> checks = new ArrayList<>();
        while (details.containsKey(prefix(kind, checks.size()) + "id")) {
            String prefix = prefix(kind, checks.size());
            checks.add(read(running, field -> details.getOrDefault(prefix + field, "")));
        }
        return checks;
    }

    private static DeclaredCheck read(List<Check> running, UnaryOperator<String> detail) {
        CheckId id = ForeignNames.check(detail.apply("id"));
        Result result = detail.apply("status").isEmpty()
                ? new Judged(running.stream().filter(check -> check.id().equals(id))
                        .findFirst().orElseThrow())
                : new Fixed(Wire.status(detail.apply("status")), detail.apply("output"),
                        detail.apply("of").equals("node"));
        return new DeclaredCheck(detail.apply("id"), detail.apply("name"), detail.apply("notes"), detail.apply("type"),
                result);
    }

    /** Adds checks to the details of an origin. The names are stored, so they never change. */
    static void write(String kind, List<DeclaredCheck> checks, Map<String, String> details) {
        for (int i = 0; i < checks.size(); i++) {
            checks.get(i).write(prefix(kind, i), details);
        }
    }

    private void write(String prefix, Map<String, String> details) {
        Map<String, String> fields = new HashMap<>(Map.of("id", id, "name", name, "notes", notes, "type", type));
        if (result instanceof Fixed(CheckStatus status, String output, boolean ofNode)) {
            fields.putAll(Map.of("status", Wire.label(status), "output", output, "of", ofNode ? "node" : ""));
        }
        fields.values().removeIf(String::isEmpty);
        fields.forEach((field, value) -> details.put(prefix + field, value));
    }

    private static String prefix(String kind, int position) {
        return kind + (position + 1) + ".";
    }

    /** Returns whether a {@link HostAgent} reports on it. To the members it is a TTL check. */
    boolean isRunByAgent() {
        return !type.equals("ttl") && result instanceof Judged(Check check)
                && check.method() instanceof CheckMethod.Report;
    }

    boolean isOfNode() {
        return result instanceof Fixed fixed && fixed.ofNode();
    }
}
