package dev.roster.system.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.incident.Recording.Entry;
import dev.roster.system.starter.Application;
import dev.roster.system.starter.BootLine;
import dev.roster.system.starter.CallChain;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Six real instances in a namespace of their own, under steady requests, on which incidents are played one after another. */
final class Chain implements AutoCloseable {
    private static final Map<String, Integer> HOSTS = Map.of("shop-1", 1, "orders-1", 2, "orders-2", 3, "inventory-1",
            4,
            "inventory-2", 4, "pricing-1", 5);
    private static final Map<String, Map<String, String>> SOUND = Map.of("application", Map.of(), "shop",
            Map.of("link.needs", "orders"), "orders", Map.of("link.needs", "inventory", "link.likes", "pricing"),
            "inventory", Map.of(), "pricing", Map.of(), "roster.flags.orders", Map.of(), "roster.flags.inventory",
            Map.of(), "roster.flags.shop", Map.of(), "roster.flags.pricing", Map.of());
    private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(3)).ignoreExceptions();

    private final Members members;
    private final String namespace;
    private final Path directory;
    private final Map<String, Instance> instances = new TreeMap<>();
    private final Map<String, Map<String, String>> properties = new HashMap<>();
    private final Map<String, List<Entry>> publications = new TreeMap<>();
    private final Map<String, Long> versions = new HashMap<>();
    private final List<Runnable> repairs = new ArrayList<>();

    /** The requests that a recording begins with: the last registration, report and stream of each instance. */
    private final Map<String, Entry> standing = new LinkedHashMap<>();
    private final AtomicInteger successes = new AtomicInteger();
    private final Thread load = Thread.ofVirtual().unstarted(this::sendRequests);
    private Recording recording = new Recording();
    private volatile double rate = 10;
    private int serial;

    private record Instance(Application application, Tap tap, String service, String host) {
        String id() {
            return host + ":" + application.port();
        }
    }

    Chain(Members members, String namespace, Path directory) throws Exception {
        this.members = members;
        this.namespace = namespace;
        this.directory = directory;
        SOUND.forEach(this::publish);
        for (String name : HOSTS.keySet()) {
            start(add(name), "1", "none");
        }
        load.start();
        // The first refresh of a JVM takes seconds.
        publish("application", with("application", "link.greeting=first"));
        SOON.until(() -> members.operate(request("GET", "/configs/application/adoption", null, 0)).path("applied")
                .asInt() == HOSTS.size());
    }

    private Instance add(String name) throws IOException {
        Instance instance = new Instance(
                new Application(members.cluster.members().getFirst(), namespace, "link", BootLine.BOOT_4_2,
                        Files.createTempDirectory(directory, name), CallChain.jars(BootLine.BOOT_4_2, "traced", "link"))
                        .withFile("token", members.token()),
                new Tap(name, members.addressesFor(name), this::note), name.replaceAll("-.*", ""),
                "127.0.0." + (10 + HOSTS.getOrDefault(name, 6)));
        instances.put(name, instance);
        return instance;
    }

    /** Ejections are short, or they would last into the next incident. */
    private static void start(Instance instance, String version, String fault) throws IOException {
        instance.application.start("--spring.application.name=" + instance.service, "--server.address=" + instance.host,
                "--roster.client.addresses=" + instance.tap.address(), "--roster.discovery.metadata.version=" + version,
                "--code.fault=" + fault, "--roster.calls.ejection-time=5s", "--management.tracing.export.enabled=false",
                "--logging.level.root=error", "--logging.level.link=info");
    }

    private synchronized void note(Entry entry) {
        recording.add(entry);
        if (entry.method().equals("CLOSE")) {
            standing.remove(entry.source());
        } else if (entry.isStream()) {
            standing.put(entry.source(), entry);
        } else if (entry.method().equals("PUT") && entry.path().matches(".*/(instances|config-reports)/[^/]+")) {
            standing.put(entry.source() + entry.path(), entry);
        }
    }

    private void sendRequests() {
        URI shop = URI.create("http://" + instances.get("shop-1").id() + "/work");
        try {
            while (true) {
                var _ = members.http
                        .sendAsync(HttpRequest.newBuilder(shop).build(), HttpResponse.BodyHandlers.discarding())
                        .whenComplete((response, _) -> successes
                                .updateAndGet(
                                        count -> response != null && response.statusCode() == 200 ? count + 1 : 0));
                Thread.sleep(Math.round(1000 / rate));
            }
        } catch (InterruptedException _) {
            // Closed.
        }
    }

    /** @param folder takes the recording; null to keep none */
    Score play(Incident incident, @Nullable Path folder) throws Exception {
        AtomicBoolean calm = new AtomicBoolean();
        members.watch(namespace, findings -> calm.set(findings.stream().noneMatch(one -> one.has("failure"))));
        rate = 20;
        successes.set(0);
        SOON.until(() -> calm.get() && successes.get() > 100);
        rate = incident.rate();
        synchronized (this) {
            recording = new Recording();
            publications.values().forEach(all -> all.forEach(recording::add));
            standing.values().stream().sorted(Comparator.comparing(Entry::isStream)).forEach(recording::add);
        }
        Score score = new Score(incident);
        members.watch(namespace, score::see);
        double pause = Math.max(1, 2 / rate);
        List<String> steps = new ArrayList<>(List.of("wait " + 3 * pause, "set inventory link.greeting=" + ++serial,
                "set application link.greeting=" + serial, "wait " + pause, "flag orders banner=b" + serial,
                "set orders link.greeting=" + serial, "wait " + 4 * pause));
        steps.addAll(incident.steps());
        steps.addAll(
                List.of("wait 3", "set shop link.greeting=" + serial, "wait " + (incident.watched().toSeconds() - 3)));
        for (String step : steps) {
            String[] words = step.replaceFirst("^! *", "").split(" +", 3);
            if (step.startsWith("!") && !words[0].matches("set|flag|route|canary|deploy")) {
                cause(score, "");
            }
            String published = run(words);
            if (step.startsWith("!") && words[0].matches("set|flag|route|canary|deploy")) {
                cause(score, published);
            }
        }
        members.unwatch(namespace);
        recording.add(Entry.mark("END", ""));
        if (folder != null) {
            recording.save(folder, incident);
        }
        System.out.println(score);
        repair();
        return score;
    }

    private void cause(Score score, String version) {
        score.caused(version);
        recording.add(Entry.mark("CAUSE", version));
    }

    /** Returns the version that the step has published, if any. */
    private String run(String[] words) throws Exception {
        String target = words.length > 1 ? words[1] : "";
        String argument = words.length > 2 ? words[2] : "";
        switch (words[0]) {
            case "wait" -> Thread.sleep(Math.round(Double.parseDouble(target) * 1000));
            case "set" -> {
                return publish(target, with(target, argument));
            }
            case "flag" -> {
                return publish("roster.flags." + target, with("roster.flags." + target, argument));
            }
            case "route" -> {
                return route(target, argument);
            }
            case "gray" -> gray(instances.get(target), argument);
            case "canary", "deploy" -> {
                String version = words[0].equals("deploy") ? "next" : "canary-" + serial;
                if (words[0].equals("canary")) {
                    route(target, "canary: {version: " + version + ", steps: [50], interval: 10m}");
                }
                start(add(target + "-new"), version, argument);
            }
            case "maintenance" -> named(target).map(Instance::host).distinct()
                    .forEach(host -> during("/maintenance/" + host, Map.of("reason", "disk")));
            case "kill-leader" -> {
                members.killLeader();
                recording.add(Entry.mark("LEADER", ""));
                repairs.add(members::restore);
            }
            default -> {
                for (Instance instance : named(target).toList()) {
                    act(words[0], instance, argument);
                }
            }
        }
        return "";
    }

    private void act(String verb, Instance instance, String fault) throws Exception {
        switch (verb) {
            case "break" -> breakCode(instance, fault);
            case "kill" -> instance.application.close();
            case "pause" -> assertThat(
                    new ProcessBuilder("kill", "-STOP", "" + instance.application.pid()).start().waitFor()).isZero();
            case "stop" -> ProcessHandle.of(instance.application.pid()).ifPresent(ProcessHandle::destroy);
            case "restart" -> {
                instance.application.stop();
                start(instance, "1", "none");
            }
            case "drain" -> during("/services/" + instance.service + "/instances/" + instance.id() + "/override",
                    Map.of("status", "draining"));
            default -> throw new IllegalArgumentException(verb);
        }
        if (!verb.matches("break|drain")) {
            repairs.add(instance.application::close);
        }
    }

    private Stream<Instance> named(String name) {
        return instances.entrySet().stream()
                .filter(one -> one.getKey().equals(name) || one.getValue().service.equals(name))
                .map(Map.Entry::getValue);
    }

    private void breakCode(Instance instance, String fault) throws IOException, InterruptedException {
        members.http.send(
                HttpRequest.newBuilder(URI.create("http://" + instance.id() + "/break?fault=" + fault)).build(),
                HttpResponse.BodyHandlers.discarding());
    }

    private void during(String path, Map<String, ?> body) {
        operate("PUT", path, body, 0);
        repairs.add(() -> operate("DELETE", path, null, 0));
    }

    private Map<String, String> with(String item, String assignment) {
        Map<String, String> values = new TreeMap<>(properties.get(item));
        values.put(assignment.split("=", 2)[0], assignment.split("=", 2)[1]);
        return values;
    }

    private Map<String, String> document(String item, Map<String, String> values) {
        return item.startsWith("roster.flags.")
                ? Map.of("format", "json", "content", values.entrySet().stream().map(one -> """
                        "%s": {"state": "ENABLED", "variants": {"v": "%s"}, "defaultVariant": "v"}"""
                        .formatted(one.getKey(), one.getValue()))
                        .collect(Collectors.joining(",", "{\"flags\": {", "}}")))
                : Map.of("format", "properties", "content",
                        values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n", "", "\n")));
    }

    private String publish(String item, Map<String, String> values) {
        properties.put(item, values);
        return store(item, document(item, values));
    }

    private String route(String service, String rules) {
        repairs.add(() -> store("roster.routing." + service, Map.of("format", "yaml", "content", "rules: []")));
        return store("roster.routing." + service, Map.of("format", "yaml", "content", rules));
    }

    private String store(String item, Map<String, String> document) {
        Entry entry = request("PUT", "/configs/" + item, document, versions.getOrDefault(item, 0L));
        versions.put(item, send(item, entry).path("version").asLong());
        return item + "@" + versions.get(item);
    }

    private void gray(Instance instance, String assignment) {
        Map<String, Object> body = new HashMap<>(document(instance.service, with(instance.service, assignment)));
        body.put("steps", List.of(Map.of("instances", List.of(instance.id()), "bake", "PT10M")));
        String path = "/configs/" + instance.service + "/gray-releases";
        long version = send(instance.service, request("POST", path, body, versions.get(instance.service)))
                .path("version")
                .asLong();
        repairs.addFirst(
                () -> send(instance.service,
                        request("POST", path + "/" + version + "/actions", Map.of("action", "abort"), 0)));
    }

    /** Later recordings repeat it, so that their items have the same version numbers. */
    private JsonNode send(String item, Entry entry) {
        publications.computeIfAbsent(item, _ -> new ArrayList<>()).add(entry);
        recording.add(entry);
        return members.operate(entry);
    }

    private void operate(String method, String path, @Nullable Map<String, ?> body, long version) {
        Entry entry = request(method, path, body, version);
        recording.add(entry);
        members.operate(entry);
    }

    private Entry request(String method, String path, @Nullable Map<String, ?> body, long version) {
        return new Entry(0, "operator", method, "/api/v1/namespaces/" + namespace + path,
                version == 0
                        ? Map.of("content-type", "application/json")
                        : Map.of("content-type", "application/json", "if-match", "*"),
                body == null ? "" : JsonMapper.shared().writeValueAsString(body));
    }

    private void repair() throws Exception {
        repairs.forEach(Runnable::run);
        repairs.clear();
        SOUND.forEach((item, sound) -> {
            Map<String, String> values = new TreeMap<>(properties.get(item));
            values.keySet().retainAll(Set.of("link.greeting", "banner"));
            values.putAll(sound);
            if (!values.equals(properties.get(item))) {
                publish(item, values);
            }
        });
        for (String name : List.copyOf(instances.keySet())) {
            Instance instance = instances.get(name);
            if (!HOSTS.containsKey(name)) {
                instance.application.close();
                instances.remove(name).tap.close();
                operate("DELETE", "/services/" + instance.service + "/instances/" + instance.id(), null, 0);
                synchronized (this) {
                    standing.keySet().removeIf(key -> key.startsWith(name));
                }
            } else if (instance.application.isAlive()) {
                breakCode(instance, "none");
            } else {
                start(instance, "1", "none");
            }
        }
        SOON.until(() -> Stream.of("shop", "orders", "inventory", "pricing").allMatch(service -> members
                .operate(request("GET", "/services/" + service + "/instances?healthy=true", null, 0)).path("items")
                .size() == named(service).count()));
    }

    @Override
    public void close() throws IOException {
        load.interrupt();
        for (Instance instance : instances.values()) {
            instance.application.close();
            instance.tap.close();
        }
    }
}
