package dev.roster.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads and validates a document of routing rules. */
final class RulesReader {
    /** Limit (Routing): Rules of a service. */
    private static final int MAX_RULES = 50;

    /** Limit (Routing): Subsets or headers of a rule; tags or metadata entries of a subset. */
    private static final int MAX_PARTS = 10;

    /** Limit (Routing): Callers of a rule, or values of one of its headers. */
    private static final int MAX_VALUES = 100;

    /** A token of RFC 9110, section 5.6.2. */
    private static final Pattern HEADER = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]{1,256}");

    private RulesReader() {}

    static RoutingRules read(Field document) {
        List<RoutingRule> rules = new ArrayList<>();
        for (Field field : document.only("rules", "canary").get("rules").elements(0, MAX_RULES)) {
            RoutingRule rule = rule(field);
            String name = rule.name();
            if (name != null && rules.stream().anyMatch(other -> name.equals(other.name()))) {
                throw field.get("name").invalid("a name that no other rule has");
            }
            rules.add(rule);
        }
        Field canary = document.get("canary");
        if (canary.isPresent() && rules.stream().anyMatch(RoutingRule::isUnconditional)) {
            throw canary.error("would get no requests", "a condition (when) in every rule, since rules come first");
        }
        return new RoutingRules(rules, canary.isPresent() ? CanaryPlan.read(canary) : null);
    }

    private static RoutingRule rule(Field field) {
        field.only("name", "when", "to", "sticky", "fallback");
        Field when = field.get("when").only("headers", "callers");
        Map<String, List<String>> headers = when.get("headers").entries(MAX_PARTS, one -> one.texts(MAX_VALUES));
        headers.keySet().forEach(name -> checkHeader(when.get("headers").get(name), name));
        String sticky = field.get("sticky").optionalText();
        if (sticky != null) {
            checkHeader(field.get("sticky"), sticky);
        }
        Field to = field.get("to");
        if (!to.isPresent()) {
            throw to.invalid("the instances that get the requests, such as to: {version: \"2.0\"}");
        }
        RoutingRule rule = new RoutingRule(field.get("name").optionalText(), headers,
                when.get("callers").texts(MAX_VALUES),
                to.elements(1, MAX_PARTS).stream().map(RulesReader::destination).toList(), sticky,
                field.get("fallback").flag(true));
        if (rule.remainder() < 0) {
            throw to.error("exceeds 100 percent by " + -rule.remainder(),
                    "at most 100 in total; a subset without percent takes 100");
        }
        return rule;
    }

    private static Destination destination(Field field) {
        field.only("version", "tags", "metadata", "percent");
        Destination destination = new Destination(field.get("version").optionalText(),
                field.get("tags").texts(MAX_PARTS), field.get("metadata").entries(MAX_PARTS, Field::text),
                field.get("percent").number(0, 100, 100));
        if (destination.selector().isEmpty()) {
            throw field.error("has no selector", "version, tags or metadata");
        }
        return destination;
    }

    static void checkHeader(Field field, String name) {
        if (!HEADER.matcher(name).matches()) {
            throw field.error("does not name an HTTP header", "a name such as X-User-Id");
        }
    }
}
