package dev.roster.server.config.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.MapPropertySource;

class SpringListsTest {

    @Test
    void takesAListFromOneDocument() {
        assertThat(counting("exclude: [a, b]\nkeep: 1\n", "exclude: []\n"))
                .isEqualTo(Map.of("exclude", "", "keep", "1"));
        assertThat(counting("l: [a, b, c]\n", "l: [x]\n")).isEqualTo(Map.of("l[0]", "x"));
        assertThat(counting("l: a,b\n", "l: [x]\n")).isEqualTo(Map.of("l[0]", "x"));
        assertThat(counting("s: [{host: a, port: 1}]\n", "s: [{host: b}]\n")).isEqualTo(Map.of("s[0].host", "b"));
        assertThat(counting("codes: {200: ok, 404: none}\n", "codes: {200: fine}\n"))
                .isEqualTo(Map.of("codes[200]", "fine", "codes[404]", "none"));
        assertThat(counting("codes: {200: [a, b]}\n", "codes: {200: [c]}\n")).isEqualTo(Map.of("codes[200][0]", "c"));
    }

    @Test
    void takesNamesForTheSameAsBootDoes() {
        for (String name : List.of("my-name", "myName", "my_name", "MY-NAME", "m-y-n-a-m-e")) {
            assertThat(SpringName.of(name).identity()).isEqualTo("myname");
        }
        assertThat(SpringName.of("a[0].b").identity()).isEqualTo(SpringName.of("A.0.b").identity());
        for (String name : List.of("a b", "x/y", "", "a..b", ".c", "d.", "\u00e4", "a[b", "-a", "a[0]b")) {
            assertThat(SpringName.of(name).identity()).as("Spring binds no %s", name).isEqualTo(name);
        }
        assertThat(SpringName.of("m[A.b]").identity()).isNotEqualTo(SpringName.of("m[a.b]").identity())
                .isNotEqualTo(SpringName.of("m.A.b").identity());
    }

    /** The binder of Spring Boot is asked for the same lists. */
    @Test
    void agreesWithTheBinder() {
        long seed = Long.getLong("roster.spring.seed", System.nanoTime());
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 500; round++) {
            String[] documents = new String[random.nextInt(1, 5)];
            List<ConfigurationPropertySource> sources = new ArrayList<>();
            for (int i = 0; i < documents.length; i++) {
                documents[i] = document(random);
                Map<String, Object> map = new HashMap<>();
                load(documents[i]).properties().values().forEach(one -> map.put(one.path(), one.value()));
                sources.addFirst(ConfigurationPropertySource.from(new MapPropertySource("" + i, map)));
            }
            Binder binder = new Binder(sources);

            Map<String, String> counting = counting(documents);

            for (String list : List.of("a", "b", "c.d")) {
                List<String> expected = binder.bind(list, Bindable.listOf(String.class)).orElse(List.of());
                assertThat(list(list, counting)).as("seed %d: %s of %s", seed, list, List.of(documents))
                        .isEqualTo(expected);
            }
        }
    }

    private static List<String> list(String name, Map<String, String> properties) {
        String whole = properties.getOrDefault(name, "");
        if (!whole.isEmpty()) {
            return List.of(whole.split(","));
        }
        List<String> elements = new ArrayList<>();
        while (properties.containsKey(name + "[" + elements.size() + "]")) {
            elements.add(properties.get(name + "[" + elements.size() + "]"));
        }
        return elements;
    }

    private static String document(SplittableRandom random) {
        StringBuilder content = new StringBuilder("x: 1\n");
        for (String list : List.of("a", "b", "c.d")) {
            if (random.nextInt(3) > 0) {
                content.append(list).append(": ").append(switch (random.nextInt(5)) {
                    case 0 -> "[]";
                    case 1 -> "p,q";
                    default -> List.of("e" + random.nextInt(9), "f", "g").subList(0, random.nextInt(1, 4)).toString();
                }).append('\n');
            }
        }
        return content.toString();
    }

    private static Map<String, String> counting(String... contents) {
        List<SpringDocument> documents = new ArrayList<>();
        for (String content : contents) {
            documents.add(load(content));
        }
        SpringLists lists = new SpringLists(documents);
        Map<String, String> counting = new TreeMap<>();
        for (int i = 0; i < documents.size(); i++) {
            for (SpringName name : documents.get(i).names()) {
                if (lists.hiddenBy(i, name).isEmpty()) {
                    counting.put(name.written(), documents.get(i).properties().get(name.written()).value());
                }
            }
        }
        return counting;
    }

    private static SpringDocument load(String content) {
        return SpringDocuments.load(DocumentFormat.YAML, content).documents().getFirst();
    }
}
