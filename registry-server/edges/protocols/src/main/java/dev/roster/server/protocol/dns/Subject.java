package dev.roster.server.protocol.dns;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/** What a name below the domain stands for, in the grammar of Consul's DNS interface. */
sealed interface Subject {

    /** The label in {@code _orders._tcp} that selects no tag. */
    String ANY_TAG = "_tcp";

    /** The domain itself. */
    record Apex() implements Subject {}

    /** The name server of the domain. */
    record NameServer() implements Subject {}

    /** An empty non-terminal. After NXDOMAIN a resolver would also deny the names below it (RFC 8020). */
    record Branch() implements Subject {}

    /** A name of no known form. */
    record Nothing() implements Subject {}

    /** A node, whose name may have dots. */
    record Node(String name) implements Subject {}

    /** A prepared query, by its name or id. */
    record PreparedQuery(String name) implements Subject {}

    /** An address that is spelled in the name. */
    record Address(InetAddress address) implements Subject {}

    /** A service. Names and tags may have dots, so there are several readings; the longest name comes first. */
    record Service(List<Reading> readings) implements Subject {}

    /** The name of a service, and a tag that is empty for all instances. */
    record Reading(String service, String tag) {}

    /** Reads the labels before the domain, which are in lower case. */
    static Subject of(List<String> labels, String datacenter) {
        if (labels.isEmpty()) {
            return new Apex();
        }
        if (labels.equals(List.of("ns"))) {
            return new NameServer();
        }
        List<String> local = withoutLast(withoutLast(labels, "dc"), datacenter);
        if (local.isEmpty()) {
            return new Branch();
        }
        List<String> name = local.subList(0, local.size() - 1);
        return switch (local.getLast()) {
            case "service" -> name.isEmpty() ? new Branch() : service(name);
            case "node" -> name.isEmpty() ? new Branch() : new Node(String.join(".", name));
            case "query" ->
                name.isEmpty() || name.equals(List.of(ANY_TAG)) ? new Branch() : query(String.join(".", name));
            case "addr" -> name.isEmpty() ? new Branch() : address(String.join(".", name));
            default -> local.getLast().startsWith("_") ? service(local) : new Nothing();
        };
    }

    private static List<String> withoutLast(List<String> labels, String label) {
        return !labels.isEmpty() && labels.getLast().equals(label) ? labels.subList(0, labels.size() - 1) : labels;
    }

    private static Subject service(List<String> labels) {
        if (labels.getFirst().startsWith("_") && labels.getLast().startsWith("_")) {
            return labels.size() == 1 ? new Branch() : underscored(labels);
        }
        return new Service(IntStream.range(0, labels.size()).mapToObj(at -> new Reading(
                String.join(".", labels.subList(at, labels.size())), String.join(".", labels.subList(0, at))))
                .toList());
    }

    /** RFC 2782, with a tag in the place of the protocol. */
    private static Subject underscored(List<String> labels) {
        String service = String.join(".", labels.subList(0, labels.size() - 1)).substring(1);
        String tag = labels.getLast().equals(ANY_TAG) ? "" : labels.getLast().substring(1);
        return service.isEmpty() ? new Nothing() : new Service(List.of(new Reading(service, tag)));
    }

    private static Subject query(String name) {
        boolean underscored = name.startsWith("_") && name.endsWith("." + ANY_TAG);
        return new PreparedQuery(underscored ? name.substring(1, name.lastIndexOf('.')) : name);
    }

    private static Subject address(String hex) {
        try {
            return new Address(InetAddress.getByAddress(HexFormat.of().parseHex(hex)));
        } catch (IllegalArgumentException | UnknownHostException e) {
            return new Nothing();
        }
    }
}
