package dev.roster.server.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.format.DocumentFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

class ValueReplacementTest {

    /** A tilde stands for a line feed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            YAML       | db   | x    | db: db # db~l: [db, 'db', dbs]  | db: x # db~l: [x, 'x', dbs]
            YAML       | db   | a#b  | a: &db db~b: *db                | a: &db a#b~b: *db
            YAML       | db   | a #b | a: >-~  db~  more~b: db         | a: >-~  a #b~  more~b: "a #b"
            YAML       | 1.9  | 1.10 | v: 1.9                          | v: "1.10"
            YAML       | on   | off  | on: on                          | on: off
            YAML       | db   | x    | u: db/${db.url:db}              | u: x/${db.url:x}
            YAML       | n    | x    | a: "n \\n"                      | a: "x \\n"
            JSON       | 80   | 81   | {"80": 80, "b": "80"}           | {"80": 81, "b": "81"}
            JSON       | 80   | a"b  | {"80": 80}                      | {"80": "a\\"b"}
            PROPERTIES | db   | 库   | #db~db.url=db,\\~  ü            | #db~db.url=库,\\~  ü
            PROPERTIES | ü    | c:\\t | a=\\u00fc                      | a=c:\\\\t
            TOML       | db   | a'b  | [db]~db = 'db' # db             | [db]~db = "a'b" # db
            XML        | db   | a&b  | <db db='db'><!--db-->db<![CDATA[db]]></db> | <db db='a&amp;b'><!--db-->a&amp;b<![CDATA[a&b]]></db>
            TEXT       | db   | "    | db = db # dbs                   | " = " # dbs
            """)
    void changesValuesAndNothingElse(DocumentFormat format, String value, String with, String before, String after) {
        assertThat(new ValueReplacement(format, value, with, false).in(before.replace('~', '\n')).content())
                .isEqualTo(after.replace('~', '\n'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " x ", "a: b", "a #b", "'", "\"", "\\", "[x", "x, y", "}", "*x", "&x", "!x", "- x", "|",
            "null", "010", "on", "=", "$1", "a\nb", "😀"})
    void springReadsTheReplacementAsItWasTyped(String with) throws IOException {
        String yaml = "db: db\nlist: [db, {db: db}]\nsingle: 'db'\ndouble: \"db\" # db\nanchor: &db db\nalias: *db\n";
        String[] names = {"db", "list[0]", "list[1].db", "single", "double", "anchor", "alias"};

        PropertySource<?> read = new YamlPropertySourceLoader().load("item", replaced(DocumentFormat.YAML, yaml, with))
                .getFirst();

        assertThat(names).allSatisfy(name -> assertThat(read.getProperty(name)).hasToString(with));
        assertThat(new PropertiesPropertySourceLoader()
                .load("item", replaced(DocumentFormat.PROPERTIES, "db=db\n", with)).getFirst().getProperty("db"))
                .hasToString(with);
    }

    @Test
    void rejectsWhatWouldAddAnElement() {
        assertThatThrownBy(() -> new ValueReplacement(DocumentFormat.PROPERTIES, "a", "x,y", false).in("l[]=a,b\n"))
                .isInstanceOf(PropertyEditException.class);
    }

    @Test
    void showsEachPlaceInItsLine() {
        assertThat(new ValueReplacement(DocumentFormat.YAML, "db", "x", false)
                .in("db:\n  a: |\n    to db now\n  b: \"\\x64b!\"\n").places())
                .containsExactly(new ValueReplacement.Place(3, "to ", " now"), new ValueReplacement.Place(4, "", "!"));
    }

    private static ByteArrayResource replaced(DocumentFormat format, String content, String with) {
        String text = new ValueReplacement(format, "db", with, false).in(content).content();
        // Spring Boot reads a properties file as ISO 8859-1, unlike an item.
        return new ByteArrayResource((format == DocumentFormat.YAML ? text : text.replace("😀", "\\ud83d\\ude00"))
                .getBytes(StandardCharsets.UTF_8));
    }
}
