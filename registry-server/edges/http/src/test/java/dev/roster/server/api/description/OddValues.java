package dev.roster.server.api.description;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import tools.jackson.databind.json.JsonMapper;

/** What people and programs send where something else belongs, drawn by a seed. */
final class OddValues {
    private static final JsonMapper JSON = new JsonMapper();

    /** In a body these stand for what no tree of JSON can hold. */
    private static final String MARK = "@odd@";

    private static final List<String> TEXTS = List.of("", " ", "-", ".", "..", "*", "0", "-1", "1", "01", "1.5", "1e9",
            "NaN", "true", "null", "9223372036854775807", "9223372036854775808", "-9223372036854775809",
            "99999999999999999999999999", "\u0000", "a\u0000b", "a\nb", "a\r\nX-Odd: b", "\t", "日本語", "Zoë", "😀",
            "\uFEFFx",
            "\u202Ex", "x".repeat(129), "x".repeat(3000), "a/b", "a//b", "a;b=c", "a?b#c", "%", "%25", "${x}", "#{x}",
            "{cipher}x", "{secret}", "<a>", "\\", "\"", "'", ",", "a,b", "=", "a=", "=a", "PT0S", "PT0.01S", "-PT1S",
            "P",
            "PT1H", "P99999999999D", "PT9223372036854775807S", "PT9223372036854775808S", "2026-13-45T99:99:99Z",
            "1970-01-01T00:00:00Z", "9999-12-31T23:59:59Z", "+999999999-12-31T23:59:59.999999999Z",
            "-999999999-01-01T00:00:00Z", "a ==", "((((((((", "not not not a", "a == b and", "[0-9", "(a+)+$",
            "W/\"1\"", "\"1\", \"2\"", "\"", "\"x\"", "MSB4", "::1", "256.1.1.1", "1.2.3.4/33");

    /** As they stand in a URI, where most of them are no UTF-8. */
    private static final List<String> ENCODED = List.of("%ff", "%C0%AF", "%ED%A0%80", "%E4%B8", "%00", "%", "%zz",
            "%+1",
            "%u0041", "+", "&", "&&=&", "%2e%2e", "%F0%9F%98%80", "%EF%BF%BD");

    private static final List<String> TOKENS = List.of("null", "true", "0", "-0", "-1", "1.5", "1e400", "-1e400",
            "1e-400",
            "1E999999999", "2147483648", "9223372036854775808", "9".repeat(400), "9".repeat(5000), "[]", "{}", "[null]",
            "{\"a\":null}", "{\"\":\"\"}", "{\"a\":{\"b\":1}}", "[[[[[[]]]]]]", "\"\\ud800\"", "\"\\u0000\"",
            "[".repeat(40) + "]".repeat(40), "[".repeat(5000), "NaN", "'x'", "\"" + "x".repeat(100_000) + "\"",
            "\"x\",\"unknown\":1");

    private final Random random;

    OddValues(Random random) {
        this.random = random;
    }

    String text() {
        return one(TEXTS);
    }

    String encoded() {
        return one(ENCODED);
    }

    <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Returns a body with up to three odd places, or one that is odd as a whole. */
    String json(Object example) {
        if (random.nextInt(12) == 0) {
            return one(TOKENS);
        }
        Object[] root = {copy(example)};
        List<String> tokens = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            change(root, tokens);
        }
        String text = JSON.writeValueAsString(root[0]);
        for (int i = 0; i < tokens.size(); i++) {
            text = text.replace("\"" + MARK + i + "\"", tokens.get(i));
        }
        return switch (random.nextInt(30)) {
            case 0 -> text.substring(0, random.nextInt(text.length()));
            case 1 -> text + text;
            case 2 -> text.replaceFirst("\\{(\"[^\"]+\"):", "{$1:null,$1:");
            case 3 -> "\uFEFF" + text;
            default -> text;
        };
    }

    private void change(Object[] root, List<String> tokens) {
        List<Runnable> changes = new ArrayList<>();
        collect(root[0], tokens, changes);
        if (!changes.isEmpty()) {
            one(changes).run();
        }
    }

    private void collect(Object node, List<String> tokens, List<Runnable> changes) {
        if (node instanceof Map<?, ?>) {
            Map<String, Object> map = Description.map(node);
            List.copyOf(map.keySet()).forEach(name -> {
                changes.add(() -> map.put(name, odd(tokens)));
                changes.add(() -> map.put(name, odd(tokens)));
                changes.add(() -> map.remove(name));
                changes.add(() -> map.put(text(), map.get(name)));
                collect(map.get(name), tokens, changes);
            });
        } else if (node instanceof List<?>) {
            List<Object> list = Description.list(node);
            for (int i = 0; i < list.size(); i++) {
                int place = i;
                changes.add(() -> list.set(place, odd(tokens)));
                collect(list.get(i), tokens, changes);
            }
            changes.add(() -> list.add(odd(tokens)));
            changes.add(() -> list.addAll(List.copyOf(list)));
        }
    }

    private Object odd(List<String> tokens) {
        if (random.nextBoolean()) {
            return text();
        }
        tokens.add(one(TOKENS));
        return MARK + (tokens.size() - 1);
    }

    private static Object copy(Object node) {
        return JSON.readValue(JSON.writeValueAsString(node), Object.class);
    }
}
