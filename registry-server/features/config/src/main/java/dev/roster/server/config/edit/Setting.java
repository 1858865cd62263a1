package dev.roster.server.config.edit;

import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What is promoted or reverted as a unit: one property, or a whole list, since Spring Boot takes a list from one document.
 *
 * @param name the name of the property or list, as written
 * @param values the property, or the elements of the list in the order of the document
 */
public record Setting(String name, List<DocumentProperty> values) {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    private static final Set<String> LOGINS = Set.of("user", "username", "login", "clientid", "accesskey",
            "accesskeyid", "keyid");

    /** Groups properties into settings, keyed by the name in its relaxed form. */
    public static Map<String, Setting> group(Collection<DocumentProperty> properties) {
        return group(properties, properties.stream().map(one -> SpringName.of(one.path())).toList());
    }

    private static Map<String, Setting> group(Collection<DocumentProperty> properties, List<SpringName> names) {
        Set<String> lists = new HashSet<>();
        for (DocumentProperty property : properties) {
            int first = property.path().indexOf("[0]");
            if (first > 0) {
                lists.add(identity(property.path().substring(0, first)));
            }
        }
        Map<String, Setting> settings = LinkedHashMap.newLinkedHashMap(properties.size());
        int index = 0;
        for (DocumentProperty property : properties) {
            SpringName own = names.get(index++);
            String name = lists.isEmpty() ? property.path() : nameOf(property.path(), lists);
            settings.computeIfAbsent(name.equals(own.written()) ? own.identity() : identity(name),
                    _ -> new Setting(name, new ArrayList<>(1))).values.add(property);
        }
        return settings;
    }

    /** Returns a document's settings, activation conditions included. */
    public static Map<String, Setting> of(SpringDocument document) {
        return group(document.properties().values(), document.names());
    }

    /** Returns the conditions under which a document is active, by relaxed name; empty if it always is. */
    public static Map<String, String> conditions(SpringDocument document) {
        Map<String, String> conditions = new TreeMap<>();
        document.telling().stream().map(SpringName::of).filter(SpringName::isCondition)
                .forEach(name -> conditions.put(name.identity(), document.property(name.written()).value()));
        // They are part of the key of every setting, and the shared instance is the quickest to compare.
        return conditions.isEmpty() ? Map.of() : conditions;
    }

    /** Keys that are numbers, as in {@code codes[404]}, belong to a map unless there is an element 0. */
    private static String nameOf(String path, Set<String> lists) {
        Matcher index = INDEX.matcher(path);
        while (index.find()) {
            String list = path.substring(0, index.start());
            if (lists.contains(identity(list))) {
                return list;
            }
        }
        return path;
    }

    public static String identity(String name) {
        return SpringName.of(name).identity();
    }

    /** Returns whether an identity names the account of a secret with the same parent. The two only work as a pair. */
    public static boolean isLogin(String identity) {
        return LOGINS.contains(identity.substring(parent(identity).length()));
    }

    /** Returns an identity up to its last dot. */
    public static String parent(String identity) {
        return identity.substring(0, identity.lastIndexOf('.') + 1);
    }

    public boolean isCondition() {
        return SpringName.of(name).isCondition();
    }

    public boolean hasSecret() {
        return values.stream().anyMatch(value -> SecretText.hasToken(value.value()));
    }

    /** Returns the number of its document. */
    int document() {
        return values.getFirst().document();
    }

    /** Returns the names of its values, in a form in which only spellings that Spring Boot tells apart differ. */
    List<String> spellings() {
        return values.stream().map(value -> PropertyNames.withoutIdleDots(value.path())).toList();
    }

    /**
     * Returns whether both are absent or have the same values, after converting each value. The spelling counts, since
     * Spring Boot passes the keys of a map on as they are written.
     */
    public static boolean same(@Nullable Setting one, @Nullable Setting other, UnaryOperator<String> convert) {
        return (one == null || other == null)
                ? (one == null && other == null)
                : one.comparable(convert).equals(other.comparable(convert));
    }

    private Map<String, String> comparable(UnaryOperator<String> convert) {
        Map<String, String> byName = new HashMap<>();
        values.forEach(
                value -> byName.putIfAbsent(PropertyNames.withoutIdleDots(value.path()), convert.apply(value.value())));
        return byName;
    }

    /** Returns the value for display, with secrets masked. A list has one line for each element. */
    public String text() {
        return values.stream()
                .map(value -> (value.path().equals(name)
                        ? ""
                        : value.path().substring(Math.min(name.length(), value.path().length())) + " ")
                        + SecretText.mask(value.value()))
                .collect(Collectors.joining("\n"));
    }
}
