package dev.roster.system.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.system.operations.ConsoleVisitor;
import dev.roster.system.secrets.JsonApi.Reply;
import dev.roster.test.RosterProcess;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Plants unique passwords in a real server, and changes its configuration in random ways. A marked password must not reach a user
 * without the right, a notification, the log or a new backup, and no environment may get another's secret unless it was
 * selected. {@code -Droster.passwords.seed} repeats a run, and {@code -Droster.passwords.steps} sets its length.
 */
@Tag("e2e")
class PlantedPasswordsIT {

    private static final long SEED = Long.getLong("roster.passwords.seed", new Random().nextInt(1_000_000_000));
    private static final int STEPS = Integer.getInteger("roster.passwords.steps", 300);
    private static final int STEPS_BETWEEN_SEARCHES = 50;
    private static final List<String> ENVIRONMENTS = List.of("staging", "production");
    private static final List<String> ITEMS = List.of("orders", "billing");
    private static final List<String> PROPERTIES = List.of("db.password", "db.pin", "mail.login", "cache.key");
    private static final Pattern PASSWORD = Pattern.compile("pw[0-9a-f]{20}");
    private static final String USER_PASSWORD = "correct horse battery";

    private final Random random = new Random(SEED);
    private final StringBuffer notifications = new StringBuffer();
    private final List<String> steps = new ArrayList<>();
    private final Map<Step, Integer> accepted = new EnumMap<>(Step.class);
    private final List<byte[]> backups = new ArrayList<>();

    /** By password: the environments that may have it, those that were given it in plain text, and those that have marked it. */
    private final Map<String, Set<String>> allowed = new HashMap<>();
    private final Map<String, Set<String>> plain = new HashMap<>();
    private final Map<String, Set<String>> marked = new HashMap<>();

    /** By environment and reference: the value in the store, and the one before it. */
    private final Map<String, String> stored = new LinkedHashMap<>();
    private final Map<String, String> previous = new HashMap<>();

    private RosterProcess server;
    private JsonApi holder;
    private JsonApi outsider;
    private ConsoleVisitor console;

    private enum Step {
        PLANT, PLANT_SECRET, MARK, MOVE, ROTATE, REVERT, RENAME, REMOVE, DRAFT, DELETE, PROMOTE_ITEM, PROMOTE_PROPERTY, COPY, ROLL_BACK, UNDO, BACK_UP, RESTORE, ROTATE_KEY
    }

    @Test
    void noMarkedPasswordIsFoundAndNoneTravels() throws Exception {
        System.out.println("roster.passwords.seed=" + SEED);
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                notifications.append(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        receiver.start();
        try (RosterProcess process = RosterProcess.builder()
                .property("roster.notifications.receivers.test.events",
                        "config.published,review.requested,secret.rotated")
                .property("roster.notifications.receivers.test.url",
                        "http://127.0.0.1:" + receiver.getAddress().getPort())
                .build().start().awaitReady();
                ConsoleVisitor visitor = new ConsoleVisitor(process.address(), SSLContext.getDefault())) {
            server = process;
            console = visitor;
            JsonApi admin = JsonApi.of(server.address(), "admin", server.adminPassword());
            holder = admin.newUser("holder", USER_PASSWORD, "admin", true);
            outsider = admin.newUser("outsider", USER_PASSWORD, "admin", false);
            console.signIn("outsider", USER_PASSWORD);
            // A rare step may need some more tries until it is accepted once.
            for (int step = 1; step <= STEPS || (accepted.size() < Step.values().length && step < 5 * STEPS); step++) {
                step();
                if (step % STEPS_BETWEEN_SEARCHES == 0) {
                    searchEverywhere();
                }
            }
            searchEverywhere();
            System.out.println("Accepted steps: " + accepted + ", " + marked.size() + " marked passwords");
            assertThat(accepted).containsKeys(Step.values());
            rotateSecretInUse();
            assertThat(passwordsIn(notifications + server.log())).isEmpty();
        } catch (AssertionError e) {
            throw new AssertionError("roster.passwords.seed=" + SEED + ", after "
                    + steps.subList(Math.max(0, steps.size() - 12), steps.size()) + ": " + e.getMessage(), e);
        } finally {
            receiver.stop(0);
        }
    }

    /** Only the rotation of a secret that an item refers to is announced, and the random steps need not include one. */
    private void rotateSecretInUse() {
        String here = "/namespaces/staging";
        Runnable set = () -> outsider.call("POST", here + "/secret-changes",
                Map.of("path", "last/db", "fields", Map.of("value", plant("staging")))).required();
        set.run();
        assertThat(publish(outsider, here + "/configs/last", Map.of("db.password", "{roster}last/db#value"))).isTrue();
        set.run();
        await().atMost(Duration.ofMinutes(1)).until(() -> notifications.indexOf("A secret of last in staging") >= 0);
    }

    private void step() throws Exception {
        Step step = random.nextInt(4) == 0
                ? pick(List.of(Step.PLANT, Step.PLANT, Step.MARK))
                : pick(List.of(Step.values()));
        String environment = pick(ENVIRONMENTS);
        String item = pick(ITEMS);
        Map<String, String> secrets = secrets(environment, item);
        steps.add(step + " " + environment + "/" + item);
        System.out.println(steps.getLast());
        if (!take(step, environment, item)) {
            steps.removeLast();
            return;
        }
        accepted.merge(step, 1, Integer::sum);
        if (step == Step.PROMOTE_ITEM || step == Step.COPY) {
            assertThat(secrets(environment, item)).as("the target's secrets").containsAllEntriesOf(secrets);
        }
        for (String each : ENVIRONMENTS) {
            for (String name : ITEMS) {
                requireOwnValues(each, name);
            }
        }
        if (step == Step.MARK || step == Step.MOVE || step == Step.RESTORE) {
            search(environment, item);
        }
    }

    private boolean take(Step step, String environment, String item) {
        String here = "/namespaces/" + environment;
        String path = here + "/configs/" + item;
        String other = ENVIRONMENTS.get(1 - ENVIRONMENTS.indexOf(environment));
        Map<String, String> text = read(outsider, environment, item, "cipher");
        Map<String, String> values = read(holder, environment, item, "plain");
        String property = text.isEmpty() || step == Step.PLANT || step == Step.PLANT_SECRET
                ? pick(PROPERTIES)
                : pick(List.copyOf(text.keySet()));
        String value = values.get(property);
        boolean isPlain = value != null && value.equals(text.get(property));
        String secret = item + "/s" + steps.size();
        List<String> own = stored.keySet().stream().filter(one -> one.startsWith(environment + " {roster}" + item))
                .toList();
        String key = own.isEmpty() ? null : pick(own);
        switch (step) {
            case PLANT, PLANT_SECRET -> {
                String password = plant(environment);
                text.put(property, step == Step.PLANT ? password : "{secret}" + password);
                return publish(outsider, path, text) && (step == Step.PLANT || mark(password, environment));
            }
            case MARK -> {
                text.put(property, "{secret}" + value);
                return isPlain && publish(outsider, path, text) && mark(value, environment);
            }
            case MOVE -> {
                return value != null && outsider.call("POST", here + "/secret-moves",
                        Map.of("item", item, "property", property, "reference", secret + "#value")).isOk()
                        && stored.put(environment + " {roster}" + secret + "#value", value) == null
                        && (!isPlain || mark(value, environment));
            }
            case ROTATE -> {
                // A secret of the other environment gets a value here too, so that its reference can be promoted.
                String reference = stored.isEmpty()
                        ? "{roster}" + secret + "#value"
                        : pick(List.copyOf(stored.keySet())).split(" ", 2)[1];
                String password = plant(environment);
                outsider.call("POST", here + "/secret-changes",
                        Map.of("path", pathOf(reference), "fields", Map.of("value", password))).required();
                previous.put(environment + " " + reference, stored.put(environment + " " + reference, password));
                return mark(password, environment);
            }
            case REVERT -> {
                if (previous.get(key) == null) {
                    return false;
                }
                outsider.call("POST", here + "/secret-changes", Map.of("path", pathOf(key), "action", "revert"))
                        .required();
                return previous.put(key, stored.put(key, previous.get(key))) != null;
            }
            case RENAME -> {
                // The holder of the right pastes what the API has returned, without any marker.
                String next = pick(PROPERTIES);
                values.put(next, values.remove(property));
                return value != null && !text.containsKey(next) && publish(holder, path, values);
            }
            case REMOVE -> {
                return text.remove(property) != null && publish(outsider, path, text);
            }
            case DRAFT -> {
                long set = outsider.call("POST", here + "/change-sets", Map.of("title", "Later")).required().get("id")
                        .asLong();
                return !text.isEmpty() && outsider.call("PUT", here + "/change-sets/" + set + "/drafts/" + item,
                        Map.of("action", "publish", "format", "properties", "content", content(text), "baseVersion",
                                outsider.get(path).json().get("version")))
                        .isOk();
            }
            case DELETE -> {
                return outsider.call(outsider.get(path).isOk() ? "DELETE" : "POST",
                        outsider.get(path).isOk() ? path : path + "/undelete", Map.of()).isOk();
            }
            case PROMOTE_ITEM, PROMOTE_PROPERTY -> {
                Map<String, String> source = read(holder, other, item, "plain");
                String selected = pick(PROPERTIES);
                Map<String, Object> request = new HashMap<>(step == Step.PROMOTE_ITEM
                        ? Map.of("items", List.of(item))
                        : Map.of("application", item, "properties", List.of(selected)));
                request.putAll(Map.of("from", other, "revision", holder.get(here + "/configs").json().get("revision")));
                Reply reply = pick(List.of(holder, outsider)).call("POST", here + "/config-promotions", request);
                JsonNode set = reply.json().at("/changeSet/id");
                if (step == Step.PROMOTE_PROPERTY && source.containsKey(selected)) {
                    allowed.get(source.get(selected)).add(environment);
                }
                copyPlain(other, environment, List.of(item));
                return !set.isMissingNode() && outsider
                        .call("POST", here + "/change-sets/" + set.asLong() + "/actions", Map.of("action", "publish"))
                        .isOk();
            }
            case COPY -> {
                // Copying a whole namespace selects the secrets that the target lacks.
                ITEMS.forEach(name -> read(holder, other, name, "plain").values()
                        .forEach(one -> allowed.get(one).add(environment)));
                copyPlain(other, environment, ITEMS);
                return holder.call("POST", here + "/config-copies", Map.of("from", other, "conflict", "new_version"))
                        .isOk();
            }
            case ROLL_BACK, UNDO -> {
                List<Long> versions = versions(environment, item);
                long version = versions.isEmpty() ? 1 : pick(versions);
                boolean secrets = random.nextBoolean();
                return (step == Step.ROLL_BACK
                        ? outsider.call("POST", path + "/rollback",
                                Map.of("toVersion", version, "restoreSecrets", secrets))
                        : outsider.call("POST", here + "/config-undos",
                                Map.of("versions", Map.of(item, List.of(version)), "restoreSecrets", secrets)))
                        .isOk();
            }
            case BACK_UP -> {
                return backups.add(holder.get("/cluster/backup").body());
            }
            case RESTORE -> {
                return !backups.isEmpty()
                        && holder.call("POST", "/cluster/restore?confirm=replace-everything", pick(backups)).isOk();
            }
            case ROTATE_KEY -> {
                return holder.call("POST", here + "/secret-keys/rotation", Map.of()).isOk();
            }
        }
        throw new AssertionError(step);
    }

    private static String pathOf(String reference) {
        return reference.substring(reference.indexOf('}') + 1, reference.indexOf('#'));
    }

    private String plant(String environment) {
        String password = "pw%010x%010x".formatted(random.nextLong(1L << 40), random.nextLong(1L << 40));
        allowed.put(password, new HashSet<>(Set.of(environment)));
        plain.put(password, new HashSet<>(Set.of(environment)));
        return password;
    }

    private boolean mark(String password, String environment) {
        marked.computeIfAbsent(password, _ -> new HashSet<>()).add(environment);
        plain.get(password).remove(environment);
        steps.add(steps.removeLast() + " " + password);
        return true;
    }

    /** A plain value is copied like any other. */
    private void copyPlain(String from, String to, List<String> items) {
        items.forEach(item -> passwordsIn(read(outsider, from, item, "cipher").toString()).forEach(password -> {
            allowed.get(password).add(to);
            plain.get(password).add(to);
        }));
    }

    private void requireOwnValues(String environment, String item) {
        Map<String, String> text = read(outsider, environment, item, "cipher");
        requireHidden(environment, item, text.toString());
        read(holder, environment, item, "plain").forEach((property, value) -> {
            String where = environment + "/" + item + " " + property + "=" + value;
            assertThat(allowed.get(value)).as(where).contains(environment);
            if (text.get(property).startsWith("{roster}")) {
                assertThat(value).as(where).isEqualTo(stored.get(environment + " " + text.get(property)));
            }
        });
    }

    private void search(String environment, String item) throws Exception {
        String path = "/namespaces/" + environment + "/configs/" + item;
        List<Long> versions = versions(environment, item);
        List<String> paths = new ArrayList<>(List.of(path + "/versions"));
        for (long version : versions) {
            paths.add(path + "/versions/" + version);
        }
        PROPERTIES.forEach(property -> paths.add(path + "/property-history?name=" + property));
        for (String one : paths) {
            requireHidden(environment, one, outsider.get(one).text());
        }
    }

    private void searchEverywhere() throws Exception {
        for (String environment : ENVIRONMENTS) {
            String here = "/namespaces/" + environment;
            String pages = "/console/ns/" + environment;
            List<String> paths = new ArrayList<>(List.of(here + "/activity?details=true", here + "/overview",
                    here + "/secrets",
                    "/config-search?text=pw&namespace=" + environment, "/search?text=pw&namespace=" + environment,
                    "/audit?namespace=" + environment));
            List<String> shown = new ArrayList<>(List.of(pages + "/activity", pages + "/secrets"));
            for (JsonNode set : outsider.get(here + "/change-sets?pending=true").required().get("items")) {
                set.get("items").forEach(
                        item -> paths.add(here + "/change-sets/" + set.get("id") + "/drafts/" + item.asString()));
            }
            for (String item : ITEMS) {
                search(environment, item);
                List<Long> versions = versions(environment, item);
                if (outsider.get(here + "/configs/" + item).isOk()) {
                    String range = "from=" + pick(versions) + "&to=" + versions.getFirst();
                    paths.addAll(List.of(here + "/effective-config?application=" + item,
                            here + "/configs/" + item + "/comparison?" + range));
                    Stream.of("", "/history", "/compare?" + range, "/versions/" + versions.getLast())
                            .forEach(page -> shown.add(pages + "/configs/" + item + page));
                }
            }
            for (String path : paths) {
                requireHidden(environment, path, outsider.get(path).text());
            }
            for (String page : shown) {
                HttpResponse<String> response = console.open(page);
                assertThat(response.statusCode()).as(page).isEqualTo(200);
                requireHidden(environment, page, response.body());
            }
            try (ZipInputStream export = new ZipInputStream(
                    new ByteArrayInputStream(outsider.get(here + "/config-export").body()))) {
                while (export.getNextEntry() != null) {
                    requireHidden(environment, "the export", new String(export.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        Set<String> saved = passwordsIn(holder.get("/cluster/backup").text());
        assertThat(saved).as("a new backup")
                .noneMatch(password -> marked.containsKey(password) && plain.get(password).isEmpty());
    }

    private void requireHidden(String environment, String source, String text) {
        assertThat(passwordsIn(text)).as("%s in %s", source, environment).noneMatch(password -> marked
                .getOrDefault(password, Set.of()).contains(environment) && !plain.get(password).contains(environment));
    }

    private static Set<String> passwordsIn(String text) {
        return PASSWORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /** Returns the values of the properties that are secrets or references. */
    private Map<String, String> secrets(String environment, String item) {
        Map<String, String> values = read(holder, environment, item, "plain");
        read(outsider, environment, item, "cipher").forEach(values::remove);
        return values;
    }

    private static Map<String, String> read(JsonApi reader, String environment, String item, String form) {
        Reply reply = reader.get("/namespaces/" + environment + "/configs/" + item + "?secrets=" + form);
        Map<String, String> values = new TreeMap<>();
        if (reply.status() != 404) {
            reply.required().get("content").asString().lines().filter(line -> line.contains("="))
                    .map(line -> line.split("=", 2))
                    .forEach(parts -> values.put(parts[0], parts[1].replace("\\", "")));
        }
        return values;
    }

    private List<Long> versions(String environment, String item) {
        return outsider.get("/namespaces/" + environment + "/configs/" + item + "/versions").json().path("items")
                .valueStream()
                .filter(one -> !one.get("action").asString().equals("deleted")).map(one -> one.get("version").asLong())
                .toList();
    }

    private static boolean publish(JsonApi author, String path, Map<String, String> values) {
        return author.call("PUT", path, Map.of("format", "properties", "content", content(values))).isOk();
    }

    private static String content(Map<String, String> values) {
        return values.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
