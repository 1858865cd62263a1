package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.flags.FlagJson;
import dev.roster.console.browser.Jargon;
import dev.roster.server.ServerTest;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.net.CookieManager;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The console on a real server, where values are absent that a fake has: none of its pages fails, whatever is asked. */
class ConsolePagesTest extends ServerTest {
    private static final String NAMESPACE = "console-pages";
    private static final String EMPTY_NAMESPACE = "console-empty";
    private static final String HERE = "/api/v1/namespaces/" + NAMESPACE;
    private static final Pattern VARIABLE = Pattern.compile("\\{([^:}]+)[^}]*}");
    private static final Pattern TOKEN = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");

    /** What pages are about, in every state that there is. */
    private static final Map<String, List<String>> VALUES = Map.of("ns", List.of(NAMESPACE, EMPTY_NAMESPACE), "service",
            List.of("lasting", "failing", "defined", "nobody"), "item",
            List.of("plain", "deleted", "restored", "gray", "promoted", "secret", "never", "roster.flags.x"), "version",
            List.of("1", "2", "3", "99"), "user", List.of("admin", "nobody"), "name",
            List.of("admin", "team", "nobody"), "id", List.of("0123456789abcdef", "1", "main"), "topic",
            List.of("locks", "elections", "semaphores"),
            "holder",
            List.of("user:admin", "group:team", "nobody"), "application", List.of("orders", "nobody"));

    /** A usual query and an odd one. */
    private static final List<String> QUERIES = List.of(
            "?from=1&to=2&name=gray&version=1&key=a/b&namespace=" + NAMESPACE,
            "?from=x&to=-1&page=x&cursor=%00&view=x&host=..&item=..&q=%00&namespace=" + EMPTY_NAMESPACE);
    private static final List<String> ODD_VALUES = List.of("", "x", "-1", "99999999999999999999", "%00", "%EF%BB%BF",
            "..", "a%2Fb", "%7Bx%7D", "yaml", "YAML", "x".repeat(3000));

    private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    private int combinations;

    /**
     * Selects every fifth combination; {@link ConsolePagesIT} selects all. Each page is shown in each state anyway, and
     * each form is sent empty.
     */
    boolean sampled() {
        return combinations++ % 5 == 0;
    }

    @Test
    void showsWhateverIsThere() {
        makeStates();
        assertThat(flaws(open(get("/console/sign-in")).body())).isEmpty();
        signIn("/console//x");

        List<String> environments = environments();
        List<String> failed = new ArrayList<>();
        for (String page : pages()) {
            if (page.contains(EMPTY_NAMESPACE) && isAboutOneThing(page) && !sampled()) {
                continue;
            }
            for (String query : sampled() ? QUERIES : QUERIES.subList(0, 1)) {
                HttpResponse<String> shown = open(get(page + query));
                boolean isPage = shown.headers().firstValue("Content-Type").orElse("").startsWith("text/html");
                if (shown.statusCode() >= 500 || (isPage && shown.body().contains("??"))) {
                    failed.add(shown.statusCode() + " " + page + query);
                } else if (isPage && shown.body().contains("<html")) {
                    Stream.concat(flaws(shown.body()).stream(),
                            Jargon.in(withOwnData(shown.body(), page, environments)).stream())
                            .forEach(flaw -> failed.add(flaw + " on " + page));
                }
            }
        }

        assertThat(failed).isEmpty();
        for (String page : List.of("account?name=admin", "account?name=admin@sso", "account?ask=block&name=admin@sso",
                "account?ask=delete&name=admin@sso")) {
            HttpResponse<String> shown = open(get("/console/accounts/" + page));
            assertThat(shown.statusCode()).as(page).isEqualTo(200);
            assertThat(flaws(shown.body())).as(page).isEmpty();
        }
        assertThat(open(get("/console/ns/" + NAMESPACE + "/services/lasting/instances/main")).body())
                .contains("never (persistent)");
        assertThat(open(get("/console/ns/" + NAMESPACE + "/configs/promoted/history")).body())
                .contains("Promoted from a gray release");
        assertThat(open(get("/console/ns/" + NAMESPACE + "/access/who?role=READER&kind=ITEMS&things=ab")).body())
                .contains("in all environments", "in the whole environment").doesNotContain("admin everywhere");
    }

    /**
     * Pages about the whole server, and choices of an environment, also list what other tests have made, whose names and texts may
     * be anything.
     */
    private static Document withOwnData(String html, String path, List<String> environments) {
        Document page = Jsoup.parse(html, path);
        page.select("option, a, label").stream().filter(choice -> environments.contains(choice.text()))
                .forEach(Element::remove);
        if (!path.contains("/ns/")) {
            page.select("main :is(tbody tr, li, option)").stream().filter(row -> !row.text().contains(NAMESPACE))
                    .forEach(Element::remove);
        }
        return page;
    }

    /** Tells a page of one service or item from a list: in the empty namespace those are all "not found". */
    private static boolean isAboutOneThing(String page) {
        return page.contains("/services/") || page.contains("/configs/");
    }

    /** What the content security policy would block, and what leaves a screen reader at a loss. */
    private static List<String> flaws(String html) {
        Document page = Jsoup.parse(html);
        List<String> flaws = new ArrayList<>();
        page.select("[style], style, script:not([src]), [^on], [src]:not([src^=/console/assets/]), "
                + "link:not([href^=/console/assets/])")
                .forEach(each -> flaws.add("inline or foreign " + each.tagName()));
        Stream.of("h1", "main", "html[lang=en]").filter(one -> page.select(one).size() != 1)
                .forEach(one -> flaws.add("not one " + one));
        List<String> labelled = page.select("label").eachAttr("for");
        page.select("input:not([type=hidden], [aria-hidden]), select, textarea").not("[aria-label], [aria-labelledby]")
                .stream().filter(field -> field.closest("label") == null && !labelled.contains(field.id()))
                .forEach(field -> flaws.add("no label of " + field.attr("name")));
        Set<String> ids = new TreeSet<>();
        page.select("[id]").eachAttr("id").stream().filter(id -> !ids.add(id)).forEach(id -> flaws.add("twice #" + id));
        return flaws;
    }

    /** Forms that no page has: without fields, and with odd ones. They are about nobody and nothing that others need. */
    @Test
    void answersWhateverFormsSay() {
        create("odd-form");
        signIn("/console");
        String token = token("/console/account");
        Set<String> fields = new TreeSet<>();
        Set<String> forms = new TreeSet<>();
        requestMappingHandlerMapping.getHandlerMethods().forEach((info, method) -> {
            if (isOfConsole(method) && info.getMethodsCondition().getMethods().contains(RequestMethod.POST)) {
                info.getPatternValues().forEach(pattern -> forms.add(VARIABLE.matcher(pattern).replaceAll("odd-form")));
                for (Parameter parameter : method.getMethod().getParameters()) {
                    fields.add(parameter.getName());
                    if (parameter.getType().isRecord()) {
                        Stream.of(parameter.getType().getRecordComponents())
                                .forEach(part -> fields.add(part.getName()));
                    }
                }
            }
        });

        List<String> failed = new ArrayList<>();
        for (String form : forms) {
            for (String value : ODD_VALUES) {
                if (!sampled() && !value.isEmpty() && !value.equals(ODD_VALUES.getLast())) {
                    continue;
                }
                String body = fields.stream().map(field -> field + "=" + value).collect(Collectors.joining("&"));
                String filled = "_csrf=" + token + "&" + body;
                for (String sent : value.isEmpty() ? List.of("_csrf=" + token, filled) : List.of(filled)) {
                    HttpResponse<String> answer = open(get(form)
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(BodyPublishers.ofString(sent)));
                    if (answer.statusCode() >= 500) {
                        failed.add(answer.statusCode() + " " + form + " " + value);
                    }
                }
            }
        }

        assertThat(forms).hasSizeGreaterThan(10);
        assertThat(failed).isEmpty();
        assertThat(open(get("/console/account")).statusCode()).as("still signed in").isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console//x", "/console/a%2Fb", "/console/%ff", "/console/;x", "/console/a;b=c/d",
            "/console/./", "//x", "/console?x=%ff"})
    void letsThoseInWhoComeByAnOddLink(String to) {
        assertThat(signIn(to).headers().firstValue("Location").orElse("")).matches("(http://[^/]+)?/console(\\?.*)?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/actuator/health?x=%ff", "/actuator/health/liveness?%", "/api/v1/openapi?x=%ff",
            "/api/v1/identity?x=%C0%AF", "/api/v1/namespaces/default/services?prefix=%ff", "/console?x=%ff", "/?%zz=1",
            "/console/sign-in?x=%ff", "/console/sign-in?to=%ED%A0%80"})
    void refusesAQueryThatCannotBeRead(String path) throws IOException {
        String answer = new String(exchange("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\n"
                + "Connection: close\r\n\r\n"), StandardCharsets.UTF_8);

        assertThat(answer).startsWith("HTTP/1.1 400 ").contains(path.startsWith("/console") || path.startsWith("/?")
                ? "<h1"
                : "\"expected\":\"percent-encoded UTF-8 (RFC 3986)\"");
    }

    @Test
    void refusesAFormThatCannotBeRead() {
        assertThat(open(get("/console/sign-in").header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("username=%ff"))).statusCode()).isEqualTo(400);
    }

    @Test
    void hasNoPageOfErrorsWithoutAnError() {
        assertThat(send(get("/error")).statusCode()).isEqualTo(404);
        assertThat(problem(send(get("/error"))).code()).isEqualTo("not-found");
        assertThat(send(get("/error").header("Accept", "text/html")).statusCode()).isEqualTo(404);
    }

    private static boolean isOfConsole(HandlerMethod method) {
        return method.getBeanType().getPackageName().startsWith("dev.roster.console");
    }

    /** Every page that can be asked for, with every value that it can be about. */
    private List<String> pages() {
        List<String> pages = new ArrayList<>(List.of("/console/cluster/finalize", "/console/cluster/leases"));
        requestMappingHandlerMapping.getHandlerMethods().forEach((info, method) -> {
            Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
            if (isOfConsole(method) && (methods.isEmpty() || methods.contains(RequestMethod.GET))) {
                info.getPatternValues().forEach(pattern -> addPages(pattern.replace("/**", "/x"), pages));
            }
        });
        // No application has the name of a flag set.
        pages.removeIf(page -> page.contains("/apps/roster."));
        assertThat(pages).hasSizeGreaterThan(50);
        return pages;
    }

    private static void addPages(String pattern, List<String> pages) {
        MatchResult variable = VARIABLE.matcher(pattern).results().findFirst().orElse(null);
        if (variable == null) {
            pages.add(pattern);
            return;
        }
        for (String value : VALUES.getOrDefault(
                variable.group(1).replaceFirst("^app$", "item").replace("environment", "ns"), List.of("x"))) {
            addPages(pattern.substring(0, variable.start()) + value + pattern.substring(variable.end()), pages);
        }
    }

    private List<String> environments() {
        return read(send(asAdmin("/api/v1/environments")), JsonNode.class).get("items").findValuesAsString("name");
    }

    private void create(String environment) {
        assertThat(send(json(asAdmin("/api/v1/environments/" + environment), "PUT", "{}")).statusCode()).isIn(200, 201);
    }

    private void makeStates() {
        create(EMPTY_NAMESPACE);
        put("/services/lasting/instances/main", "{\"host\":\"127.0.0.1\",\"port\":5432,\"persistent\":true}");
        put("/services/failing/instances/one", "{\"host\":\"::1\",\"port\":1,\"ttl\":\"P1D\",\"status\":\"down\","
                + "\"checks\":[{\"id\":\"self\",\"ttl\":\"PT1H\"}]}");
        put("/services/defined/definition", "{\"owner\":\"team-a\"}");
        for (String item : List.of("plain", "deleted", "restored", "gray", "promoted")) {
            put("/configs/" + item, "{\"format\":\"yaml\",\"content\":\"a: 1\\n\",\"comment\":\"first\"}");
        }
        put("/configs/secret", "{\"format\":\"properties\",\"content\":\"a={secret}b\\n\"}");
        send(asAdmin(HERE + "/configs/deleted").header("If-Match", "\"1\"").DELETE());
        send(asAdmin(HERE + "/configs/restored").header("If-Match", "\"1\"").DELETE());
        post("/configs/restored/undelete", 2, "{}");
        for (String item : List.of("gray", "promoted")) {
            post("/configs/" + item + "/gray-releases", 1, "{\"format\":\"yaml\",\"content\":\"a: 2\\n\",\"steps\":"
                    + "[{\"percentage\":1,\"bake\":\"PT1H\"}]}");
        }
        post("/configs/promoted/gray-releases/2/actions", 1, "{\"action\":\"promote\"}");
        assertThat(send(json(asAdmin("/api/v1/groups/team"), "PUT", "{\"members\":[\"admin\"]}")).statusCode())
                .isEqualTo(200);
        put("/configs/roster.flags.x", FlagJson.compact(Map.of("format", "json", "content",
                "{\"flags\":{\"x\":{\"state\":\"ENABLED\",\"variants\":{\"a\":1}}}}")));
        put("/keys/a/b?ttl=PT1H", "{}");
        put("/applications/orders", "{\"profiles\":[\"production\"]}");
        put("/grants/group:team", "{\"grants\":[{\"role\":\"admin\"},"
                + "{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"a*\"}]}");
        put("/grants/application:" + NAMESPACE + ":orders",
                "{\"grants\":[{\"role\":\"reader\",\"kind\":\"keys\"}]}");
    }

    private void put(String path, String body) {
        assertThat(send(json(asAdmin(HERE + path), "PUT", body)).statusCode()).as(path).isIn(200, 201);
    }

    private void post(String path, long seen, String body) {
        assertThat(send(json(asAdmin(HERE + path).header("If-Match", "\"" + seen + "\""), "POST", body)).statusCode())
                .as(path).isIn(200, 201);
    }

    private HttpResponse<String> signIn(String to) {
        String link = "/console/sign-in?to=" + URLEncoder.encode(to, StandardCharsets.UTF_8);
        String token = token(link);
        HttpResponse<String> answer = open(get("/console/sign-in")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("username=admin&password="
                        + URLEncoder.encode(adminPassword(), StandardCharsets.UTF_8) + "&to="
                        + URLEncoder.encode(to, StandardCharsets.UTF_8) + "&_csrf=" + token)));
        assertThat(answer.statusCode()).isEqualTo(302);
        return answer;
    }

    /** Returns what shows that a form comes from a page of the console, encoded. */
    private String token(String page) {
        String token = TOKEN.matcher(open(get(page)).body()).results().findFirst().orElseThrow().group(1);
        return URLEncoder.encode(token, StandardCharsets.UTF_8);
    }

    private HttpResponse<String> open(HttpRequest.Builder request) {
        try {
            return browser.send(request.header("Accept", "text/html").build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Sends what no client of HTTP would. */
    private byte[] exchange(String request) throws IOException {
        try (java.net.Socket socket = new java.net.Socket("127.0.0.1", port())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().readAllBytes();
        }
    }
}
