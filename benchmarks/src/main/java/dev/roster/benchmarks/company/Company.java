package dev.roster.benchmarks.company;

import static dev.roster.benchmarks.company.Shape.PRODUCTION;

import dev.roster.benchmarks.company.Shape.Axis;
import java.io.IOException;
import java.io.InputStream;
import java.lang.String;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Creates what a company stores. Only production has history and change sets. What growth adds has one or two versions, and
 * ten times the versions go to ten items.
 */
final class Company {
    /** A user without a global role, in the team of {@code orders}. */
    static final String DEVELOPER = "user0";
    static final String PASSWORD = "correct horse battery";
    private static final String IN_PRODUCTION = "/namespaces/" + PRODUCTION;
    /** Keeps a batch below the API's limits of items and bytes. */
    private static final int PROPERTIES_OF_BATCH = 15_000;

    private final Client admin;
    private final Shape before;
    private final Shape shape;
    private final Documents documents;

    /** Prepares the growth from one shape, whose sizes may all be 0, to another. */
    Company(Client admin, Shape before, Shape shape) {
        this.admin = admin;
        this.before = before;
        this.shape = shape;
        this.documents = new Documents(shape);
    }

    void grow() throws IOException {
        List<byte[]> metadata = springBootMetadata();
        for (String environment : shape.environments()) {
            boolean isNew = !before.environments().contains(environment);
            if (isNew) {
                admin.ifSupported("PUT", "/environments/" + environment,
                        Map.of("production", environment.equals(PRODUCTION)));
            }
            List<String> added = shape.applications().stream()
                    .skip(isNew || grew(Axis.PROPERTIES) ? 0 : before.size(Axis.APPLICATIONS)).toList();
            addItems(environment, added, isNew);
            added.forEach(application -> addApplication(environment, application, metadata));
        }
        addPeople();
        addHistory();
        addChangeSets();
        Client.inParallel(range(Axis.APPLICATIONS, 5), i -> admin.call("PUT",
                IN_PRODUCTION + "/keys/jobs/" + Shape.application(i / 5) + "/position" + i % 5, "page-41"));
    }

    private boolean grew(Axis axis) {
        return shape.size(axis) > before.size(axis);
    }

    private List<Integer> range(Axis axis, double each) {
        return IntStream.range((int) (each * before.size(axis)), (int) (each * shape.size(axis))).boxed().toList();
    }

    /** The application {@code legacy} has no instances. */
    private void addItems(String environment, List<String> applications, boolean isNew) {
        String path = "/namespaces/" + environment;
        publish(environment, isNew || grew(Axis.PROPERTIES)
                ? Stream.of(List.of("legacy"), shape.sharedItems(), applications).flatMap(List::stream).toList()
                : applications, 1);
        change(environment, admin.versions(environment), IntStream.range(0, applications.size()).filter(i -> i % 6 == 0)
                .mapToObj(i -> "roster.flags." + applications.get(i)).toList(), "json", _ -> documents.flags());
        if (isNew) {
            admin.call("PUT", path + "/applications/legacy", Map.of());
            admin.call("PUT", path + "/history-policy", Map.of("maxVersions", 1000));
            admin.call("PUT", path + "/configs/roster.routing.orders",
                    Map.of("format", "yaml", "content", "rules: [{to: {version: '2.0', percent: 5}}]"));
        }
    }

    private void addApplication(String environment, String name, List<byte[]> springBoot) {
        String path = "/namespaces/" + environment;
        admin.call("PUT", path + "/applications/" + name, Map.of());
        admin.call("PUT", path + "/grants/application:" + environment + ":" + name,
                Map.of("grants", List.of(grant("reader", "items", "common*"))));
        admin.ifSupported("POST", path + "/secret-changes",
                Map.of("path", name + "/mail", "fields", Map.of("password", "hunter" + shape.size(Axis.PROPERTIES))));
        byte[] own = Client.JSON.writeValueAsBytes(Map.of("properties", documents.ownNames(name).stream()
                .map(one -> Map.of("name", one, "type", "String", "sourceType", name)).toList()));
        Map<String, byte[]> files = new HashMap<>();
        Stream.concat(springBoot.stream(), Stream.of(own))
                .forEach(file -> files.put(HexFormat.of().formatHex(Client.sha256(file)), file));
        String supplied = path + "/config-metadata/" + name + "/supplied";
        Map<String, Object> manifest = Map.of("files", files.keySet(), "names", List.of());
        for (JsonNode missing : admin.call("POST", supplied, manifest).path("files")) {
            admin.call("POST", supplied + "/files", files.get(missing.asString()));
        }
    }

    private static List<byte[]> springBootMetadata() throws IOException {
        List<byte[]> files = new ArrayList<>();
        for (URL url : Collections
                .list(Company.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
            if (url.getPath().contains("/spring-boot")) {
                try (InputStream in = url.openStream()) {
                    files.add(in.readAllBytes());
                }
            }
        }
        return files;
    }

    /** Teams of five read everything, and own their share of the applications. */
    private void addPeople() {
        admin.call("PUT", "/users/" + DEVELOPER, Map.of("role", "none", "password", PASSWORD));
        // Only a manifest creates users without the cost of hashing a password.
        admin.call("POST", "/manifests", Map.of("files", Map.of("users.yaml",
                "users: " + IntStream.range(1, shape.size(Axis.USERS)).mapToObj(i -> "user" + i).toList())));
        Client.inParallel(IntStream.range(0, shape.teams()).boxed().toList(), team -> {
            admin.call("PUT", "/groups/team" + team, Map.of("role", "none", "members",
                    IntStream.range(5 * team, 5 * team + 5).mapToObj(i -> "user" + i).toList()));
            List<Map<String, String>> grants = new ArrayList<>(List.of(Map.of("role", "reader")));
            for (int i = team; i < shape.size(Axis.APPLICATIONS) && grants.size() < 100; i += shape.teams()) {
                grants.add(grant("editor", "owner", Shape.application(i)));
            }
            shape.environments().forEach(environment -> admin.call("PUT",
                    "/namespaces/" + environment + "/grants/group:team" + team, Map.of("grants", grants)));
        });
    }

    private static Map<String, String> grant(String role, String kind, String name) {
        return Map.of("role", role, "kind", kind, "name", name);
    }

    /** Ends with one more version of every item, which a restore takes back. */
    private void addHistory() {
        List<String> all = Stream.concat(shape.sharedItems().stream(), shape.applications().stream()).toList();
        int versions = shape.size(Axis.VERSIONS);
        if (before.size(Axis.VERSIONS) == 0) {
            publish(PRODUCTION, all, versions - 2);
        } else if (grew(Axis.VERSIONS)) {
            publish(PRODUCTION,
                    Stream.concat(Stream.of("application"), shape.applications().stream()).limit(10).toList(),
                    versions - before.size(Axis.VERSIONS));
        } else if (grew(Axis.PROPERTIES)) {
            publish(PRODUCTION, List.of("orders", "billing"), versions);
        }
        publish(PRODUCTION, all, 1);
    }

    /** A fifth wait for review with a comment, and the others are abandoned. */
    private void addChangeSets() {
        Map<String, Long> versions = admin.versions(PRODUCTION);
        for (int i : range(Axis.USERS, 5 / 3.0)) {
            String item = Shape.application(i / 5 % shape.size(Axis.APPLICATIONS));
            String set = IN_PRODUCTION + "/change-sets/"
                    + admin.call("POST", IN_PRODUCTION + "/change-sets", Map.of("title", "Change " + i)).get("id");
            admin.call("PUT*", set + "/drafts/" + item, Map.of("action", "publish", "baseVersion",
                    versions.getOrDefault(item, 0L), "format", shape.format(), "content",
                    documents.text(item, PRODUCTION, 5000 + i)));
            admin.call("POST*", set + "/actions", Map.of("action", i % 5 == 0 ? "request_review" : "abandon"));
            if (i % 5 == 0) {
                admin.ifSupported("POST*", set + "/actions", Map.of("action", "comment", "comment", "Why so many?"));
            }
        }
    }

    private void publish(String environment, List<String> items, int times) {
        Map<String, Long> versions = admin.versions(environment);
        for (int i = 0; i < times; i++) {
            change(environment, versions, items, shape.format(),
                    item -> documents.text(item, environment, versions.getOrDefault(item, 0L) + 1));
        }
    }

    private void change(String environment, Map<String, Long> versions, List<String> items, String format,
            Function<String, String> text) {
        items.stream()
                .gather(Gatherers.windowFixed(Math.clamp(PROPERTIES_OF_BATCH / shape.size(Axis.PROPERTIES), 1, 100)))
                .forEach(batch -> {
                    admin.call("POST", "/namespaces/" + environment + "/config-changes",
                            Map.of("changes", batch.stream()
                                    .map(item -> Map.of("name", item, "action", "publish", "format", format, "content",
                                            text.apply(item), "expectedVersion", versions.getOrDefault(item, 0L)))
                                    .toList()));
                    batch.forEach(item -> versions.merge(item, 1L, Long::sum));
                });
    }
}
