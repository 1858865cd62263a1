package dev.roster.server.protocol.eureka;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The body of a read. It has only Eureka's fields: Spring's client fails on an unknown one. */
interface Listing {

    void write(Document document);

    /** Returns the number of its instances. */
    int size();

    /**
     * Several applications.
     *
     * @param hash the status counts that a client computes after applying this, such as {@code DOWN_1_UP_3_}
     */
    record Applications(long version, String hash, List<Application> applications) implements Listing {

        static Applications of(long version, List<Application> applications) {
            return new Applications(version, hashOf(applications), applications);
        }

        static String hashOf(Collection<Application> applications) {
            Map<Status, Integer> counts = new EnumMap<>(Status.class);
            applications.forEach(application -> application.counts
                    .forEach((status, count) -> counts.merge(status, count, Integer::sum)));
            return counts.entrySet().stream().map(count -> count.getKey() + "_" + count.getValue() + "_")
                    .collect(Collectors.joining());
        }

        @Override
        public void write(Document document) {
            document.element("applications", () -> {
                document.text("versions__delta", Long.toString(version));
                document.text("apps__hashcode", hash);
                document.elements("application", applications, application -> application.writeContent(document));
            });
        }

        @Override
        public int size() {
            return applications.stream().mapToInt(Application::size).sum();
        }
    }

    /**
     * One application.
     *
     * @param instances by id, in the order of the response
     * @param counts how many of them have each status
     */
    record Application(String name, Map<String, ListedInstance> instances,
            Map<Status, Integer> counts) implements Listing {

        /** Sorts instances into applications, by name. Clients keep one instance of an id, so only the first is listed. */
        static List<Application> group(Stream<ListedInstance> instances) {
            Map<String, Application> byName = new TreeMap<>();
            instances.forEachOrdered(listed -> {
                Application application = byName.computeIfAbsent(listed.app(),
                        name -> new Application(name, new LinkedHashMap<>(), new EnumMap<>(Status.class)));
                if (application.instances.putIfAbsent(listed.id(), listed) == null) {
                    application.counts.merge(listed.status(), 1, Integer::sum);
                }
            });
            return List.copyOf(byName.values());
        }

        Stream<ListedInstance> stream() {
            return instances.values().stream();
        }

        @Override
        public void write(Document document) {
            document.element("application", () -> writeContent(document));
        }

        @Override
        public int size() {
            return instances.size();
        }

        private void writeContent(Document document) {
            document.text("name", name);
            document.elements("instance", instances.values(), listed -> new InstanceWriter(document, listed).write());
        }
    }

    /** One instance. */
    record Single(ListedInstance listed) implements Listing {

        @Override
        public void write(Document document) {
            document.element("instance", new InstanceWriter(document, listed)::write);
        }

        @Override
        public int size() {
            return 1;
        }
    }
}
