package dev.roster.server.protocol.eureka;

import dev.roster.server.protocol.eureka.Listing.Application;
import dev.roster.server.protocol.port.HttpExchange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A delta for eureka-js-client 4.5, which empties each changed application and fills it again. That client fetches
 * everything only once, checks no hash and identifies instances by host and port. It also applies {@code MODIFIED} and
 * {@code DELETED} to the first instance of the application instead of the one that is named.
 *
 * @param former what the client may still have of the changed applications
 * @param present those of them that have instances
 */
record AddressDelta(long version, String hash, List<ListedInstance> former,
        List<Application> present) implements Listing {

    /** What the client reads of a removal. */
    private record Address(String app, String host, long port, String enabled, String vips) {

        static Address of(ListedInstance listed) {
            EurekaInstance shown = listed.shown();
            return new Address(listed.app(), shown.declared().host(), shown.number(Detail.PORT),
                    shown.text(Detail.PORT_ENABLED), shown.text(Detail.VIP));
        }
    }

    /** The client does not name itself; these are the defaults of its HTTP library. */
    static boolean isNeededBy(HttpExchange exchange) {
        String agent = exchange.header("User-Agent");
        return (agent == null || agent.isEmpty()) && "gzip, deflate".equals(exchange.header("Accept-Encoding"))
                && "application/json".equals(exchange.header("Accept"));
    }

    /** All removals come first, since applications can share a VIP and an address. */
    @Override
    public void write(Document document) {
        Map<String, Map<Address, String>> ids = new TreeMap<>();
        Stream.concat(present.stream().flatMap(Application::stream), former.stream()).forEach(listed -> ids
                .computeIfAbsent(listed.app(), _ -> new LinkedHashMap<>())
                .putIfAbsent(Address.of(listed), listed.id()));
        List<Runnable> applications = new ArrayList<>();
        ids.forEach((name, all) -> applications.add(() -> empty(document, name, all)));
        present.forEach(application -> applications.add(() -> fill(document, application)));
        document.element("applications", () -> {
            document.text("versions__delta", Long.toString(version));
            document.text("apps__hashcode", hash);
            document.elements("application", applications, Runnable::run);
        });
    }

    /** Each instance that survives a pass has removed another one in its place, so a pass removes at least half. */
    private static void empty(Document document, String name, Map<Address, String> ids) {
        int passes = Integer.SIZE - Integer.numberOfLeadingZeros(ids.size());
        document.text("name", name);
        document.elements("instance",
                Collections.nCopies(passes, ids.entrySet()).stream().flatMap(Set::stream).toList(),
                removal -> {
                    Address address = removal.getKey();
                    document.text("instanceId", removal.getValue());
                    document.text("hostName", address.host);
                    document.text("app", address.app);
                    document.port("port", address.port, address.enabled);
                    document.text(Detail.VIP.label(), address.vips);
                    document.text("actionType", "DELETED");
                });
    }

    private static void fill(Document document, Application application) {
        document.text("name", application.name());
        document.elements("instance", application.instances().values(),
                listed -> new InstanceWriter(document, listed).writeAs("ADDED"));
    }

    @Override
    public int size() {
        return former.size() + present.stream().mapToInt(Application::size).sum();
    }
}
