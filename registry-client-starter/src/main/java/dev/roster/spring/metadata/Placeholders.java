package dev.roster.spring.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the names of the properties that a text refers to. Default values are left out. */
final class Placeholders {

    /** After a name, stands for it and all properties below it. */
    static final String ALL_BELOW = ".*";

    private static final String NAME = "([\\p{L}\\p{N}_.\\[\\]-]{1,250}+)";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{" + NAME + "(?=[:}]|(\\$\\{))");
    private static final Pattern EXPRESSION = Pattern
            .compile("environment(?:\\[|\\.get(?:Required)?Property\\()'" + NAME + "'");

    private Placeholders() {}

    /** Returns the names. Of {@code ${a.b.${c}}} it is only known that it reads below {@code a.b}. */
    static List<String> in(String text) {
        List<String> names = new ArrayList<>();
        for (Matcher found = PLACEHOLDER.matcher(text); found.find();) {
            String name = found.group(1);
            if (found.group(2) == null) {
                names.add(name);
            } else if (name.lastIndexOf('.') > 0) {
                names.add(name.substring(0, name.lastIndexOf('.')) + ALL_BELOW);
            }
        }
        for (Matcher found = EXPRESSION.matcher(text); found.find();) {
            names.add(found.group(1));
        }
        return names;
    }
}
