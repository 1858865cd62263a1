package dev.roster.spring.config.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.config.binding.PropertyNames;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A lookup finds what comparing each entry by Spring Boot's {@code equals} and {@code isAncestorOf} finds. */
class NameIndexTest {
    private static final List<String> NAMES = List.of("", "a", "a.b", "a.B", "a[b]", "a[B]", "a.b-c", "a.bC", "a.b_c",
            "a[b-c]", "a[b.c]", "a.b.c", "ab", "a[0]", "a.0", "a[1].b", "a[1].b[2]", "a[1][2].c", "b.a");

    @Test
    void findsPrefixesInTheirOrder() {
        NameIndex<String> index = new NameIndex<>();
        NAMES.forEach(name -> index.addBelow(List.of(PropertyNames.of(name)), name));

        assertThat(NAMES).allSatisfy(name -> {
            ConfigurationPropertyName property = PropertyNames.of(name);
            assertThat(index.find(property)).isEqualTo(
                    NAMES.stream().filter(prefix -> PropertyNames.contains(PropertyNames.of(prefix), property))
                            .toList());
        });
    }

    @Test
    void findsEachTextWithAPlaceholderOnce() {
        List<String> texts = List.of("${%s}", "${%s.${b.a}}", "${ab:${%s}}", "${%1$s}${%1$s}").stream()
                .flatMap(text -> NAMES.stream().map(text::formatted)).toList();
        NameIndex<String> index = new NameIndex<>();
        texts.forEach(text -> index.addReferences(text, text));

        assertThat(NAMES).allSatisfy(name -> {
            ConfigurationPropertyName property = PropertyNames.of(name);
            assertThat(index.find(property)).isNotEmpty()
                    .isEqualTo(texts.stream().filter(text -> PropertyNames.referencesOf(text).test(property)).toList());
        });
    }
}
