package dev.roster.server.console.roles;

import dev.roster.console.browser.Browser;
import dev.roster.server.console.roles.ApiRecorder.Call;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** A user who follows every link and sends every form that the console shows them. */
final class Visitor {
    /** The explorer sends any operation on purpose, and the others change only the session. */
    private static final Pattern LEFT_OUT = Pattern.compile("/console/(api|assets|sign-out|preferences)\\b.*");

    /** The parameters that select an object or an action. Each other one is tried once on each kind of page. */
    private static final Set<String> SELECTORS = Set.of("item", "app", "application", "service", "name", "key", "set",
            "action", "holder", "id", "instance", "ask", "do", "value", "with");

    /** Forms that follow a form, such as a preview and its confirmation. */
    private static final int MOST_STEPS = 3;

    /** The last form of those that lead from a page to a write. */
    record Way(String page, Submission form) {}

    final String name;
    /** The writes that reached the store, each with a way to it. */
    final Map<String, Way> effects = new TreeMap<>();
    /** The links and forms that the user saw, and that were denied. */
    final Set<String> denied = new TreeSet<>();
    /** The paths of the forms that were sent. */
    final Set<String> sent = new TreeSet<>();

    private final Browser browser;
    private final ApiRecorder api;
    private final UnaryOperator<Element> typing;
    private final Set<String> seen = new HashSet<>();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Set<String> paths = new HashSet<>();
    private final String csrf;
    /** Otherwise the choices in a form are tried for only one object of each kind. */
    private boolean everyChoice;

    Visitor(String name, Browser signedIn, ApiRecorder api, UnaryOperator<Element> typing) {
        this.name = name;
        this.browser = signedIn;
        this.api = api;
        this.typing = typing;
        this.csrf = browser.open("/console/account").selectFirst("input[name=_csrf]").val();
    }

    /** Returns how many pages and forms it tried. */
    int crawl() {
        follow("/console", "the start");
        while (!waiting.isEmpty()) {
            waiting.poll().run();
        }
        return seen.size();
    }

    /** Returns whether the user has a way to a write. If none was found yet, it tries all of the page where another had one. */
    boolean isOffered(String effect, Way ofAnother) {
        if (!effects.containsKey(effect) && paths.contains(URI.create(ofAnother.page).getRawPath())) {
            everyChoice = true;
            seen.clear();
            // A comparison opens with another target for each user, who can then choose this one.
            String target = ofAnother.form.fields().get("to");
            String page = ofAnother.page + (target != null && ofAnother.page.matches(".*/compare\\?(?!(.*&)?to=).*")
                    ? "&to=" + target
                    : "");
            read(browser.open(page), page, 0);
            while (!effects.containsKey(effect) && !waiting.isEmpty()) {
                waiting.poll().run();
            }
            waiting.clear();
        }
        return effects.containsKey(effect);
    }

    /** Sends a form, whether or not the user saw it. */
    List<Call> send(Submission form) {
        Map<String, String> fields = new LinkedHashMap<>(form.fields());
        fields.put("_csrf", csrf);
        return api.during(() -> browser.post(form.path(), fields));
    }

    private void follow(String link, String from) {
        URI uri = URI.create(link);
        Map<String, String> query = Stream.ofNullable(uri.getRawQuery()).flatMap(all -> Stream.of(all.split("&")))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[pair.length - 1], (first, _) -> first));
        String object = uri.getRawPath() + selected(query);
        String route = route(uri.getRawPath().replaceFirst("/ns/[^/]+", ""));
        paths.add(uri.getRawPath());
        if (everyChoice || LEFT_OUT.matcher(uri.getRawPath()).matches() || !seen.addAll(
                Stream.concat(Stream.of(object), query.keySet().stream().map(name -> route + " " + name)).toList())) {
            return;
        }
        waiting.add(() -> {
            Document page = browser.open(link);
            if (browser.status() == 403 || browser.status() >= 500) {
                denied.add(browser.status() + " " + link + " on " + from);
            } else if (browser.header("Content-Type").startsWith("text/html") && browser.status() == 200) {
                read(page, link, 0);
            }
        });
    }

    private void read(Document page, String here, int step) {
        page.select("a[href]").stream().map(link -> URI.create(page.location()).resolve(link.attr("href")))
                .filter(uri -> URI.create(page.location()).getAuthority().equals(uri.getAuthority())
                        && uri.getRawPath().startsWith("/console"))
                .forEach(uri -> follow(uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()),
                        here));
        page.forms().stream().flatMap(form -> Submission.of(form, typing).stream()).forEach(form -> {
            if (!form.post()) {
                follow(form.link(), here);
            } else if (step < MOST_STEPS && !LEFT_OUT.matcher(form.path()).matches()
                    && seen.add(form.path() + selected(form.fields()) + form.label())
                    && (form.choice() == null || everyChoice || seen.add(route(form.path()) + form.label()))) {
                waiting.add(() -> submit(form, here, step));
            }
        });
    }

    private void submit(Submission form, String from, int step) {
        List<Call> calls = send(form);
        sent.add(form.path());
        calls.stream().filter(Call::reachedTheStore)
                .forEach(call -> effects.putIfAbsent(call.effect(), new Way(from, form)));
        if (browser.status() == 403 || browser.status() >= 500
                || calls.stream().anyMatch(call -> call.status() == 403 && !call.effect().startsWith("GET"))) {
            denied.add(browser.status() + " " + form.label() + " (" + form.path() + ") on " + from + ": "
                    + calls.stream().filter(call -> call.status() == 403).map(Call::effect).toList());
        } else if (calls.stream().noneMatch(Call::reachedTheStore)) {
            Document next = browser.follow();
            if (browser.header("Content-Type").startsWith("text/html")) {
                read(next, from, step + 1);
            }
        }
    }

    /** Leaves out the names of objects, but not that of the environment, whose rules matter. */
    private static String route(String path) {
        return path.replaceFirst("\\?.*", "").replaceAll("(?<=[^n]s/|applications/)[^/]+", "");
    }

    private static String selected(Map<String, String> fields) {
        Map<String, String> selectors = new TreeMap<>(fields);
        selectors.keySet().retainAll(SELECTORS);
        return selectors.toString();
    }
}
