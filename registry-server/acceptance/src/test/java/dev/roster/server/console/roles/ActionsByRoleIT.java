package dev.roster.server.console.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.client.flags.FlagJson;
import dev.roster.console.browser.Browser;
import dev.roster.server.ServerTest;
import dev.roster.server.console.roles.ApiRecorder.Call;
import dev.roster.server.fixture.git.GitHost;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.http.server.PathContainer;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Crawls the console as a user of each role and grant. No link or form that a user sees is denied, and each write that the
 * API would accept from a user, of all that any user is offered, is offered to that user too.
 *
 * <p>{@code -Droster.crawl.users=REGEX} chooses users. The result is also written to {@code target/actions-by-role.txt}.
 */
@Tag("long")
@Import(ApiRecorder.class)
class ActionsByRoleIT extends ServerTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String OPEN = "shop-test";
    private static final String REVIEWED = "shop-production";
    private static final String FROM_GIT = "shop-git";

    /** A global role, or grants in each environment. */
    private static final Map<String, String> USERS = new LinkedHashMap<>();

    static {
        Stream.of("admin", "editor", "application", "reader", "none").forEach(role -> USERS.put("all-" + role, role));
        Stream.of("admin", "editor", "reader").forEach(role -> USERS.put("shop-" + role, "{'role':'" + role + "'}"));
        USERS.put("owner", "{'role':'editor','kind':'owner','name':'orders'}");
        USERS.put("on-call", "{'role':'editor','kind':'on_call','name':'orders'}");
        USERS.put("on-call-for-all", "{'role':'editor','kind':'on_call'}");
        USERS.put("narrow", "{'role':'editor','kind':'services','name':'stock'},"
                + "{'role':'editor','kind':'items','name':'stock*'},{'role':'application','kind':'kv','name':'a/*'},"
                + "{'role':'editor','kind':'keys','name':'report'}");
        USERS.put("pattern-admin", "none");
    }

    /** The forms that are no action of the API, and those that need more than this one server and its data. */
    private static final Pattern NOT_REACHED = Pattern.compile(".*/(preferences|sign-in/\\w+|api/\\{id}|actions/hosts"
            + "|accounts/delete|cluster/(backups|finalize|leases|notifications)|denied-items|metadata/(policy|remove)"
            + "|controllers/remove|imports/archive|rules/purge|secrets/move|stores/(refresh|remove)|narrow)");

    @AutoClose
    private final GitHost git = new GitHost();

    @Autowired
    private ApiRecorder api;

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    @Test
    void showsEachUserExactlyWhatTheApiAllows() throws Exception {
        createUsers();
        Stream.of(OPEN, REVIEWED).forEach(this::fill);
        requireReview();
        git.commit(Map.of("orders.yml", "size: 1\n"));
        put("admin", "/namespaces/" + FROM_GIT + "/git", "{'url':'" + git.httpUrl() + "'}");
        post("/namespaces/" + FROM_GIT + "/git/fetch", null, "{}");
        String everything = send(asAdmin("/api/v1/identity/permissions")).body();
        List<Visitor> visitors = USERS.keySet().stream()
                .filter(user -> user.matches(System.getProperty("roster.crawl.users", ".*")))
                .map(user -> new Visitor(user, new Browser(port()).signIn(user), api, field -> type(field, user)))
                .toList();
        api.freeze();

        List<String> differences = new ArrayList<>();
        Map<String, Visitor.Way> offered = new TreeMap<>();
        for (Visitor visitor : visitors) {
            int tried = visitor.crawl();
            System.out.printf("%s tried %d links and forms, which lead to %d writes%n", visitor.name, tried,
                    visitor.effects.size());
            visitor.effects.forEach(offered::putIfAbsent);
        }
        for (Visitor visitor : visitors) {
            offered.forEach((effect, way) -> {
                if (!visitor.effects.containsKey(effect) && accepts(visitor, way.form(), effect, everything)
                        && !isNeedless(effect, visitor) && !visitor.isOffered(effect, way)) {
                    differences.add(visitor.name + " is not offered " + effect + " (" + way.form().label() + " on "
                            + way.page() + ")");
                }
            });
            visitor.denied.forEach(action -> differences.add(visitor.name + " sees " + action));
        }
        Files.write(Path.of("target/actions-by-role.txt"), Stream.of(differences, unsentForms(visitors),
                List.copyOf(offered.keySet())).flatMap(List::stream).toList());

        assertThat(differences).isEmpty();
        assertThat(unsentForms(visitors)).isEmpty();
    }

    /** Without review, the API ignores the reason of a user who may do the same without one. */
    private static boolean isNeedless(String effect, Visitor visitor) {
        return !effect.contains(REVIEWED) && visitor.effects.containsKey(effect.replace(" \"emergency\"", ""));
    }

    /** Told that everything is allowed, the console leaves the decision to the API. */
    private boolean accepts(Visitor visitor, Submission form, String effect, String everything) {
        api.report(everything);
        List<Call> calls = visitor.send(form);
        api.report(null);
        return calls.stream().anyMatch(call -> call.reachedTheStore() && call.effect().equals(effect));
    }

    private List<String> unsentForms(List<Visitor> visitors) {
        List<PathContainer> sent = visitors.stream().flatMap(visitor -> visitor.sent.stream())
                .map(path -> PathContainer.parsePath(path.replaceFirst("\\?.*", ""))).toList();
        return requestMappingHandlerMapping.getHandlerMethods().keySet().stream()
                .filter(mapping -> mapping.getMethodsCondition().getMethods().contains(RequestMethod.POST))
                .flatMap(mapping -> mapping.getPathPatternsCondition().getPatterns().stream())
                .filter(pattern -> pattern.getPatternString().startsWith("/console")
                        && !NOT_REACHED.matcher(pattern.getPatternString()).matches()
                        && sent.stream().noneMatch(pattern::matches))
                .map(pattern -> "never sent: " + pattern).distinct().sorted().toList();
    }

    /** Types what a user would into an empty field, and changes a document. */
    private Element type(Element field, String user) {
        String name = field.attr("name");
        if (field.is("textarea") && name.equals("content") && !field.val().startsWith("{")) {
            return field.val(field.val().contains("typed: ") ? field.val() : field.val() + "\ntyped: 1\n");
        }
        if (!field.val().isEmpty() || field.is("[type=hidden], [type=checkbox], [type=radio], [readonly]")) {
            return field;
        }
        return field.val(switch (field.attr("type")) {
            case "password" -> PASSWORD;
            case "datetime-local" -> LocalDate.now().plusDays(2) + "T12:00";
            default -> switch (name) {
                case "reason", "emergency", "comment", "title", "description", "with" -> "typed";
                case "application" -> user.equals("narrow") ? "stock" : "orders";
                case "q", "value" -> OPEN;
                case "key" -> field.baseUri().contains("/keys") ? "a/typed" : "typed";
                case "host" -> "127.0.0.1";
                case "url", "uri", "address" -> "http://127.0.0.1:" + port() + "/typed";
                default -> !field.hasAttr("required") ? "" : field.is("[type=number]") ? "1" : typedName(field, user);
            };
        });
    }

    /** Returns a name within the user's grants, since the API rightly denies any other that they type. */
    private static String typedName(Element field, String user) {
        return field.baseUri().contains("/console/namespaces")
                ? "shop-typed"
                : user.equals("narrow") ? "stock" : "orders";
    }

    private void createUsers() {
        Stream.of(OPEN, REVIEWED, FROM_GIT, "shop-old").forEach(name -> put("admin", "/environments/" + name, "{}"));
        expect(as("admin", "/environments/shop-old").DELETE());
        Stream.of("author", "reviewer")
                .forEach(name -> put("admin", "/users/" + name, "{'role':'admin','password':'" + PASSWORD + "'}"));
        put("admin", "/users/left", "{'role':'reader','password':'" + PASSWORD + "'}");
        put("admin", "/blocks/left", "{'reason':'left the company'}");
        put("admin", "/groups/team", "{'members':['author']}");
        USERS.forEach((name, rights) -> {
            boolean grants = rights.startsWith("{");
            put("admin", "/users/" + name,
                    "{'role':'" + (grants ? "none" : rights) + "','password':'" + PASSWORD + "'}");
            Stream.of(OPEN, REVIEWED, FROM_GIT).filter(_ -> grants).forEach(
                    ns -> put("admin", "/namespaces/" + ns + "/grants/user:" + name, "{'grants':[" + rights + "]}"));
        });
        put("admin", "/namespaces/shop-*/grants/user:pattern-admin", "{'grants':[{'role':'admin'}]}");
    }

    /** The applications orders, with its rollouts, and stock; and something of every other kind. */
    private void fill(String environment) {
        String ns = "/namespaces/" + environment;
        for (String application : List.of("orders", "stock")) {
            put("author", ns + "/applications/" + application, "{}");
            post(ns + "/applications/" + application + "/tokens", null, "{'description':'first'}");
            for (int version = 1; version <= 2; version++) {
                put("author", ns + "/services/" + application + "/instances/v" + version, "{'host':'127.0.0." + version
                        + "','port':1,'ttl':'PT1H','metadata':{'roster.log-levels':'enabled'},'version':'" + version
                        + "'}");
                publish(ns, application, version - 1, "yaml", "size: " + version + "\nin: " + environment + "\n");
            }
        }
        String flags = """
                {"flags":{"fast":{"state":"ENABLED","variants":{"on":true,"off":false},"defaultVariant":"%s"}}}""";
        publish(ns, "roster.flags.orders", 0, "json", flags.formatted("off"));
        publish(ns, "roster.flags.orders", 1, "json", flags.formatted("on"));
        publish(ns, "application", 0, "yaml", "db:\n  password: plain-4411\n");
        publish(ns, "orders-gray", 0, "yaml", "size: 1\n");
        post(ns + "/configs/orders-gray/gray-releases", "1",
                "{'format':'yaml','content':'size: 2','steps':[{'percentage':50,'bake':'PT1H'},{'percentage':90,'bake':'PT1H'}]}");
        publish(ns, "stock-old", 0, "yaml", "size: 1\n");
        expect(as("author", ns + "/configs/stock-old").header("If-Match", "\"1\"").DELETE());
        publish(ns, "roster.routing.orders", 0, "yaml", "canary: {version: \"2\"}");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> send(as("admin", ns + "/services/orders/canary")).statusCode() == 200);
        put("author", ns + "/maintenance/127.0.0.9", "{'reason':'new disk'}");
        post(ns + "/services/orders/log-levels", null, "{'logger':'com.shop','level':'DEBUG','duration':'PT1H'}");
        put("author", ns + "/services/stock/instances/gone", "{'host':'127.0.0.3','port':1,'ttl':'PT1H'}");
        put("author", ns + "/services/stock/instances/gone/override", "{'weight':0.5}");
        expect(as("author", ns + "/services/stock/instances/gone").DELETE());
        put("author", ns + "/applications/retired", "{}");
        post("/applications/retired/retire?confirm=retired&namespace=" + environment, null, "{}");
        put("author", ns + "/services/unused/definition", "{}");
        put("author", ns + "/keys/a/b", "{}");
        put("author", ns + "/keys/c", "{}");
        put("author", ns + "/counters/number", "{'value':1}");
        post(ns + "/queues/mail/items", null, "{'value':'one'}");
        String session = post(ns + "/sessions", null, "{'ttl':'PT1H','name':'job'}").body()
                .replaceFirst("(?s).*?\"id\":\"([^\"]+)\".*", "$1");
        put("author", ns + "/locks/report/claims/job", "{'session':'" + session + "'}");
        put("author", ns + "/barriers/night/arrivals/job", "{'session':'" + session + "','parties':2}");
    }

    /** A change set that is a draft, one in review, an approved one, and an emergency that waits for review. */
    private void requireReview() {
        String ns = "/namespaces/" + REVIEWED;
        expect(json(as("admin", ns + "/publish-rules").header("If-Match", "*"), "PUT", "{\"reviewRequired\":true}"));
        for (int id = 1; id <= 3; id++) {
            String set = ns + "/change-sets/" + id;
            post(ns + "/change-sets", null, "{'title':'Change " + id + "'}");
            expect(json(as("author", set + "/drafts/orders-new" + id).header("If-Match", "\"1\""), "PUT",
                    "{\"action\":\"publish\",\"format\":\"yaml\",\"content\":\"a: 1\"}"));
            if (id > 1) {
                post(set + "/actions", "2", "{'action':'request_review'}");
            }
        }
        expect(json(as("reviewer", ns + "/change-sets/3/actions").header("If-Match", "\"3\""), "POST",
                "{\"action\":\"approve\"}"));
        expect(json(as("author", ns + "/configs/stock").header("If-Match", "\"2\""), "PUT",
                "{\"format\":\"yaml\",\"content\":\"size: 3\",\"emergency\":\"outage\"}"));
    }

    private void publish(String ns, String item, int base, String format, String content) {
        HttpRequest.Builder request = as("author", ns + "/configs/" + item);
        expect(json(base == 0 ? request : request.header("If-Match", "\"" + base + "\""), "PUT",
                FlagJson.compact(Map.of("format", format, "content", content))));
    }

    private void put(String user, String path, String body) {
        expect(json(as(user, path), "PUT", body.replace('\'', '"')));
    }

    private HttpResponse<String> post(String path, String number, String body) {
        HttpRequest.Builder request = as("author", path);
        return expect(json(number == null ? request : request.header("If-Match", "\"" + number + "\""), "POST",
                body.replace('\'', '"')));
    }

    private HttpRequest.Builder as(String user, String path) {
        return as(get("/api/v1" + path), user, user.equals("admin") ? adminPassword() : PASSWORD);
    }

    private static HttpResponse<String> expect(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response.uri() + " " + response.body()).isLessThan(300);
        return response;
    }
}
