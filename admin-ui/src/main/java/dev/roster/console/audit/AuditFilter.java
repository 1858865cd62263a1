package dev.roster.console.audit;

import dev.roster.client.ApiCall;
import dev.roster.console.layout.Moments;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which entries are wanted, as the address of the page says it. What is absent or empty stands for anything.
 *
 * @param target what a name of the target contains
 * @param what one of {@link #SUBJECTS}, or what actions begin with
 * @param when {@code hour} or {@code today}; {@code from} goes before it
 * @param from no earlier, in the user's zone
 * @param to earlier than this, likewise
 */
record AuditFilter(@Nullable String target, @Nullable String user, @Nullable String namespace, @Nullable String what,
        @Nullable String outcome, @Nullable String when, @Nullable String from, @Nullable String to) {

    private static final Map<String, String> SUBJECTS = Map.of(
            "configuration", "config.,secret.,flag.",
            "instances", "instance.,service.,host.,log-level.",
            "coordination", "lock.,election.,semaphore.,barrier.,queue.,counter.,session.",
            "keys", "key.",
            "access", "login,console-session.,user.,group.,grant.,token.,application.,namespace.",
            "cluster", "cluster.,member.,leases.,audit.");

    AuditFilter {
        target = given(target);
        user = given(user);
        namespace = given(namespace);
        what = given(what);
        outcome = given(outcome);
        from = given(from);
        to = given(to);
        when = from == null ? given(when) : null;
    }

    /** A parameter whose values are offered as links. */
    record Facet(String name, List<Link> links) {}

    record Link(String value, String query, boolean current) {}

    private static @Nullable String given(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    ApiCall call(Moments moments) {
        Instant start = switch (when) {
            case "hour" -> moments.now().minus(Duration.ofHours(1));
            case "today" -> moments.now().atZone(moments.zone()).truncatedTo(ChronoUnit.DAYS).toInstant();
            case null, default -> moments.parse(from).orElse(null);
        };
        return ApiCall.get("/audit").query("target", target).query("user", user).query("namespace", namespace)
                .query("action", what == null ? null : SUBJECTS.getOrDefault(what, what)).query("outcome", outcome)
                .query("from", start).query("to", moments.parse(to).orElse(null));
    }

    List<Facet> facets() {
        return List.of(facet("what", "configuration", "instances", "coordination", "keys", "access", "cluster"),
                facet("outcome", "done", "refused"), facet("when", "hour", "today"));
    }

    private Facet facet(String name, String... values) {
        Map<String, String> parameters = parameters();
        List<Link> links = new ArrayList<>();
        links.add(new Link("any", with(name, null), with(name, null).equals(query())));
        for (String value : values) {
            links.add(new Link(value, with(name, value), value.equals(parameters.get(name))));
        }
        return new Facet(name, links);
    }

    /** The query of an address with this filter, with its question mark; empty if all entries are wanted. */
    String query() {
        return encode(parameters());
    }

    /** The same with another value of one parameter, or without it. */
    String with(String name, @Nullable String value) {
        Map<String, String> parameters = parameters();
        if (name.equals("when")) {
            parameters.keySet().removeAll(Set.of("from", "to"));
        }
        parameters.compute(name, (_, _) -> value);
        return encode(parameters);
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new TreeMap<>();
        parameters.compute("target", (_, _) -> target);
        parameters.compute("user", (_, _) -> user);
        parameters.compute("namespace", (_, _) -> namespace);
        parameters.compute("what", (_, _) -> what);
        parameters.compute("outcome", (_, _) -> outcome);
        parameters.compute("when", (_, _) -> when);
        parameters.compute("from", (_, _) -> from);
        parameters.compute("to", (_, _) -> to);
        return parameters;
    }

    private static String encode(Map<String, String> parameters) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((name, value) -> query.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return query.toString();
    }
}
