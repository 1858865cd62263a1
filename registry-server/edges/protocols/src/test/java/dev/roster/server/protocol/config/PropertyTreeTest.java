package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyTreeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.b a.c[1].d a.e[0][0] | {a={b=0, c=[null, {d=1}], e=[[2]]}}
            a.b a.b.c.d            | {a={b=0, b.c.d=1}}
            a.b.c.d a.b            | {a={b.c.d=0, b=1}}
            a.b a[0]               | {a={b=0}, a[0]=1}
            a[0] a.b a[0].c        | {a=[0], a.b=1, a[0].c=2}
            a[x.y].b               | {a[x.y]={b=0}}
            .a b..c [0] d[0]x      | {.a=0, b={.c=1}, [0]=2, d[0]x=3}
            """)
    void nestsWithoutLosingAProperty(String names, String expected) {
        Map<String, Object> properties = new LinkedHashMap<>();
        Stream.of(names.split(" ")).forEach(name -> properties.put(name, properties.size()));

        assertThat(PropertyTree.of(properties)).hasToString(expected);
    }

    @Test
    void boundsGapsAndDepth() {
        assertThatThrownBy(() -> PropertyTree.of(Map.of("a[999999999]", 1))).hasMessageContaining("gaps in lists");
        assertThat(PropertyTree.of(Map.of("a.".repeat(50_000) + "b", 1)).toString())
                .endsWith("a.b=1" + "}".repeat(101));
    }
}
