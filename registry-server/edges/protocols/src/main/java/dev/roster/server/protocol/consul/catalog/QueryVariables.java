package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.filter.BoundedRegex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of the variables in a template of a prepared query, for one name. */
final class QueryVariables {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*+)}?");
    private static final Pattern GROUP = Pattern.compile("match\\(\\s*(\\d{1,4})\\s*\\)");

    private final Map<String, String> values;
    private final List<String> groups = new ArrayList<>();

    QueryVariables(String prefix, String regexp, String name) {
        values = Map.of("name.full", name, "name.prefix", prefix, "name.suffix",
                name.substring(Math.min(prefix.length(), name.length())), "agent.segment", "");
        var match = BoundedRegex.compile("Template.Regexp", regexp).matcher(name);
        if (match.find()) {
            for (int group = 0; group <= match.groupCount(); group++) {
                groups.add(Objects.requireNonNullElse(match.group(group), ""));
            }
        }
    }

    String fill(String text) {
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1).strip())));
    }

    List<String> fill(List<String> texts) {
        return texts.stream().map(this::fill).toList();
    }

    Map<String, String> fill(Map<String, String> texts) {
        Map<String, String> filled = new LinkedHashMap<>(texts);
        filled.replaceAll((_, text) -> fill(text));
        return filled;
    }

    private String value(String variable) {
        Matcher group = GROUP.matcher(variable);
        if (group.matches()) {
            int number = Integer.parseInt(group.group(1));
            return number < groups.size() ? groups.get(number) : "";
        }
        String value = values.get(variable);
        if (value == null) {
            throw ConsulError.invalid("variable", variable,
                    "name.full, name.prefix, name.suffix, agent.segment or match(N)");
        }
        return value;
    }
}
