package dev.roster.server.config.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The structure of property names such as {@code servers[0].host}. */
final class PropertyNames {
    private static final Pattern SEGMENT = Pattern.compile("\\[[^\\]]*+\\]|[^.\\[]++");
    private static final Pattern INDEX = Pattern.compile("\\[(0|[1-9][0-9]{0,8})\\]");

    /** Documents are not nested any deeper. */
    private static final int MAX_PARENTS = 100;

    private PropertyNames() {}

    /** An element of a list. */
    record Element(String list, int index) {
        String name() {
            return at(index);
        }

        String at(int other) {
            return list + "[" + other + "]";
        }

        /** Returns the name that a property has once this element is removed from its list. */
        String renumber(String name) {
            Matcher later = INDEX.matcher(name);
            if (!name.startsWith(list) || !later.region(list.length(), name.length()).lookingAt()) {
                return name;
            }
            int other = Integer.parseInt(later.group(1));
            return other > index ? at(other - 1) + name.substring(later.end()) : name;
        }
    }

    /** Returns whether a name is that of an entry or element of {@code parent}, at any depth. */
    static boolean isBelow(String name, String parent) {
        return name.length() > parent.length() && name.startsWith(parent)
                && (parent.isEmpty() || name.charAt(parent.length()) == '.' || name.charAt(parent.length()) == '[');
    }

    static boolean isAtOrBelow(String name, String parent) {
        return name.equals(parent) || isBelow(name, parent);
    }

    /** Splits a name, or the end of one: {@code .a[0].b} gives {@code a}, {@code [0]} and {@code b}. */
    static List<String> segments(String name) {
        return SEGMENT.matcher(name).results().map(segment -> segment.group()).toList();
    }

    /** Returns the names of all parents, outermost first, and then the name itself. */
    static List<String> lineage(String name) {
        List<String> names = new ArrayList<>();
        for (Matcher segment = SEGMENT.matcher(name); names.size() < MAX_PARENTS && segment.find()
                && segment.end() < name.length();) {
            names.add(name.substring(0, segment.end()));
        }
        names.add(name);
        return names;
    }

    /** Spring Boot reads {@code a.[b]} as {@code a[b]}, the only form that nested YAML has. */
    static String withoutIdleDots(String name) {
        return name.replace(".[", "[");
    }

    static String join(List<String> segments) {
        StringBuilder name = new StringBuilder();
        segments.forEach(segment -> name.append(name.isEmpty() || segment.startsWith("[") ? "" : ".").append(segment));
        return name.toString();
    }

    /** Returns the list elements that a name is in, outermost first. */
    static List<Element> elements(String name) {
        List<Element> elements = new ArrayList<>();
        for (Matcher index = INDEX.matcher(name); index.find();) {
            elements.add(new Element(name.substring(0, index.start()), Integer.parseInt(index.group(1))));
        }
        return elements;
    }
}
