package dev.roster.server.rollout.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.server.config.format.DocumentFormat;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagTextsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            flags: # 😀~  a:~    state:  'E' # x~~# y     | flags: # 😀~  a:~    state:  'D' # x~~# y
            flags:~- {key: b}~- state: E # x~  key: a~   | flags:~- {key: b}~- state: D # x~  key: a~
            flags:~  a:~    state: >-~      E~    v: 1   | flags:~  a:~    state: >-~      D~    v: 1
            flags:~  a:~    state:~    v: 1 # x          | flags:~  a:~    state: D~    v: 1 # x
            flags:~  a: &a {state: E}~  b: *a # x        | flags:~  a: &a {state: D}~  b: # x~    <<: *a~    state: E
            flags:~  b: &b {state: E}~  a: *b # x        | flags:~  b: &b {state: E}~  a: # x~    <<: *b~    state: D
            flags: {a: {state: !!null ''}}               | flags: {a: {state: 'D'}}
            flags: {a: {state: &s E}, b: {state: *s}}    | flags: {a: {state: &s D}, b: {state: E}}
            flags: {b: &b {state: E}, a: {<<: *b}}       | flags: {b: &b {state: E}, a: {<<: *b, state: D}}
            flags:~ a: &a~  state: E~ b:~  <<: *a # x~   | flags:~ a: &a~  state: D~ b:~  <<: *a # x~  state: E~
            {"flags":[{"key":"b"},~{"state" :"E","key":"a"}]} | {"flags":[{"key":"b"},~{"state" :"D","key":"a"}]}
            """)
    void switchesOneFlagAndKeepsTheRestOfTheText(String before, String after) {
        for (String newline : List.of("\n", "\r\n")) {
            assertThat(with(before.replace("~", newline), "D", "flags", "a", "state"))
                    .isEqualTo(after.replace("~", newline));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flags: # kept\n  a:\n    v: 1\n  b:\n    v:\n    - 2\n",
            "flags: # kept\n- key: a\n  v: |\n    text\n- key: b\n  v: 2", "flags: {a: {v: 1}, b: {v: 2}} # kept",
            "{\"flags\": [{\"key\": \"a\"}, {\"key\": \"b\"}], \"kept\": 1}"})
    void addsReplacesAndRemovesFlags(String text) {
        Object flag = Map.of("v", Map.of("on", List.of("1", 1.5, "a: b\n\u0085")));
        for (String key : List.of("a", "b", "c/d")) {
            String edited = with(text, flag, "flags", key);
            assertThat(FlagDocument.read(edited).flags()).containsEntry(key, flag).containsKeys("a", "b");

            for (String removed : FlagDocument.read(edited).flags().keySet()) {
                edited = with(edited, null, "flags", removed);
                assertThat(FlagDocument.read(edited).flags()).doesNotContainKey(removed);
            }
            assertThat(edited).contains("kept");
            assertThat(FlagDocument.read(edited).isList()).isEqualTo(text.contains("key"));
        }
    }

    @Test
    void removesAFlagThatAnotherRefersTo() {
        assertThat(with("flags:\n a: &a {v: 1}\n b: *a", null, "flags", "a"))
                .isEqualTo("flags:\n  b:\n    v: 1\n");
    }

    @Test
    void tellsApartKeysThatSpringWouldJoinOrConvert() {
        String text = "flags:\n  a.variants: {'on': 1.10}\n  a:\n    variants: {on: 1, 7: 2} # x\n";

        assertThat(with(text, Map.of("on", "09", "7", 2), "flags", "a", "variants"))
                .isEqualTo(text.replace("on: 1,", "on: \"09\","));
    }

    @Test
    void writesNewJsonReadably() {
        String text = "{\n  \"flags\": {}\n}\n";
        for (String key : List.of("a", "b")) {
            text = with(text, Map.of("variants", Map.of("on", true)), "flags", key);
        }

        assertThat(text).isEqualTo("""
                {
                  "flags": {
                    "a": {
                      "variants": {"on": true}
                    },
                    "b": {
                      "variants": {"on": true}
                    }
                  }
                }
                """);
    }

    @ParameterizedTest
    @CsvSource({"a:, b:", "- key: a, - key: b"})
    void anUndoBringsBackCommentsAndOrder(String first, String second) {
        String removed = "  # why\n  " + first + " # who\n    state: ENABLED\n";
        String before = "flags:\n" + removed + "  " + second + "\n    w: 0\n    v: 0\n";
        String after = before.replace(removed, "");

        assertThat(FlagTexts.revert(before, after, after.replace("v: 0", "v: 1"), _ -> false))
                .hasValue(before.replace("v: 0", "v: 1"));
    }

    @Test
    void randomEditsGiveTheWantedValuesAndKeepTheRest() {
        Random random = new Random(1);
        List<String> starts = List.of(
                "# kept\nflags:\n  a: &a\n    on: [1, 2]\n  b: *a\n  c:\n    <<: *a\n    x:\n    - 1\n    - y: 2\n  z: {on: 1.10}",
                "flags: # kept\n- key: a\n  x: |\n    text\n- {key: z, 'on': 1.10}\n",
                "{\"flags\": {\r\n \"a\": {\"x\": [1,\r\n 2]},\r\n \"z\": {\"on\": 1.10}\r\n}, \"kept\": 1}",
                "{\"kept\":1,\"flags\":[{\"key\":\"z\",\"on\":1.10}]}");
        for (int round = 0; round < 300; round++) {
            String text = starts.get(round % starts.size());
            for (int step = 0; step < 8; step++) {
                String key = List.of("a", "b", "c", "a.x").get(random.nextInt(4));
                Map<String, Object> wanted = new HashMap<>(FlagDocument.read(text).flags());
                Object flag = wanted.compute(key,
                        (_, _) -> !key.equals("a") && random.nextInt(4) == 0 ? null : mapping(random, 2));
                String before = text;
                text = with(text, flag, "flags", key);

                assertThat(FlagDocument.read(text).flags()).as(before).isEqualTo(wanted);
                assertThat(text).as("%s: %s in %s", key, flag, before).contains("kept", "1.10");
            }
        }
    }

    private static Map<String, Object> mapping(Random random, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        Stream.of("on", "x", "1", "==").filter(_ -> random.nextBoolean())
                .forEach(key -> map.put(key, value(random, depth)));
        return map;
    }

    private static Object value(Random random, int depth) {
        List<Object> scalars = List.of(1, 2.5, true, "off", "0o7", "", "a: b #c", "two\nlines", "x, y");
        return switch (depth == 0 ? 0 : random.nextInt(3)) {
            case 0 -> scalars.get(random.nextInt(scalars.size()));
            case 1 -> mapping(random, depth - 1);
            default -> Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(4)).toList();
        };
    }

    private static String with(String text, @Nullable Object value, String... path) {
        return FlagTexts.edit(DocumentFormat.YAML, text, List.of(path), value == null ? null : FlagJson.compact(value));
    }
}
