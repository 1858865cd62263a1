package dev.roster.server.config.check;

import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The uniform names that code or placeholders read. One that ends with {@code .*} stands for all below it. Not thread-safe. */
final class ReadNames {
    static final String ALL_BELOW = ".*";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]{1,255}+)(?=[:}]|(\\$\\{))");

    private final Set<String> names = new HashSet<>();
    private final Set<String> parents = new HashSet<>();

    void add(String uniform) {
        names.add(uniform);
        if (uniform.endsWith(ALL_BELOW)) {
            parents.add(uniform.substring(0, uniform.length() - ALL_BELOW.length()));
        }
    }

    void addAll(ReadNames others) {
        names.addAll(others.names);
        parents.addAll(others.parents);
    }

    /** Adds the names in placeholders. Of {@code ${a.b.${c}}} it is only known that it reads below {@code a.b}. */
    void addPlaceholders(String text) {
        int first = text.indexOf('$');
        if (first >= 0) {
            for (Matcher placeholder = PLACEHOLDER.matcher(text).region(first, text.length()); placeholder.find();) {
                String name = PropertyName.uniform(placeholder.group(1));
                add(placeholder.group(2) == null
                        ? name
                        : name.substring(0, Math.max(0, name.lastIndexOf('.'))) + ALL_BELOW);
            }
        }
    }

    boolean has(String name) {
        return names.contains(name);
    }

    boolean hasParents() {
        return !parents.isEmpty();
    }

    boolean hasAllBelow(String name) {
        return parents.contains(name);
    }
}
