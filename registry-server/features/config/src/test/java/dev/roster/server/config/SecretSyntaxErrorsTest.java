package dev.roster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.format.DocumentFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A syntax error in a document with secrets names its kind and position, and nothing of the content. */
class SecretSyntaxErrorsTest {
    private static final String HIDDEN = ". Values are hidden because the document contains secrets";

    /** A tilde stands for a line feed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            YAML       | a: {secret}hunter2                   | 1 | a secret without quotes
            YAML       | a: "{secret}x"~hunter2: 1~hunter2: 2 | 3 | duplicate key
            YAML       | a: "{secret}hunter2~b: 1             | 1 | a string that is not closed
            YAML       | a: "{secret}hunter\\q"               | 1 | invalid escape sequence
            YAML       | a: "{secret}x"~b: *hunter2           | 2 | invalid anchor or alias
            YAML       | a: "{secret}x"~b: !hunter2 x         | 2 | invalid tag
            YAML       | a: "{secret}x"~b: @hunter2           | 2 | a value that needs quotes
            YAML       | a: "{secret}x"~b: hunter2: c         | 2 | mapping values are not allowed here
            YAML       | a: "{secret}x"~b:~\tc: hunter2       | 3 | a tab in the indentation
            YAML       | a: "{secret}x"~hunter2~b: 1          | 2 | a key without a colon
            YAML       | a: "{secret}x"hunter2"               | 1 | wrong indentation, or text after a value
            YAML       | a: "{secret}x"~b: [hunter2           | 2 | missing ',' or ']'
            PROPERTIES | a={secret}x~hunter2~hunter2          | 3 | duplicate key, first at line 2
            PROPERTIES | a={secret}\\uhunter2                 | 1 | invalid escape sequence
            JSON       | {"a": "{secret}x",~"b": hunter2}     | 2 | a value without quotes
            JSON       | {"a": "{secret}x"hunter2"}           | 1 | missing comma
            JSON       | {"a": "{secret}x",}                  | 1 | a key without quotes, or a trailing comma
            JSON       | {"a": "{secret}x", "a": 1}           | 1 | duplicate key
            JSON       | {"a": "{secret}hunter2               | 1 | a string that is not closed
            JSON       | {"a": "{secret}hunter2"              | 1 | unexpected end of document
            TOML       | a = "{secret}x"~b = hunter2          | 2 | a value without quotes
            TOML       | a = "{secret}x"hunter2"              | 1 | expected the end of the line
            TOML       | a = "{secret}x"~a = 1                | 2 | duplicate key, first at line 1
            XML        | <a>{secret}x&hunter2;{/secret}</a>   | 1 | invalid entity reference
            XML        | <a>{secret}x<hunter2>{/secret}</a>   | 1 | an end tag that does not match
            """)
    void namesTheKind(DocumentFormat format, String text, int line, String kind) {
        InvalidDocumentException rejected = catchThrowableOfType(InvalidDocumentException.class,
                () -> new Publication(format, text.replace('~', '\n'), null));

        assertThat(rejected.flaw().line()).isEqualTo(line);
        assertThat(rejected.flaw().problem()).startsWith(kind).endsWith(HIDDEN);
        assertThat(rejected.flaw() + rejected.getMessage() + rejected.report()).doesNotContain("hunter");
    }

    /** Names and values consist of Cyrillic letters, which no message of ours has. */
    @Test
    void quotesNothingHoweverADocumentIsDamaged() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        String syntax = "\"'\\:=,{}[]<>&*!|#%@-?/ \t\n";
        Map<DocumentFormat, String> documents = Map.of(DocumentFormat.YAML, "ж:\n  ю: \"{secret}яя\"\n  ж: [ю, я]\n",
                DocumentFormat.PROPERTIES, "ж={secret}яя\nжж=ю\\uю\nж=я\n", DocumentFormat.JSON,
                "{\"ж\": \"{secret}яя\", \"жж\": [\"ю\"]}", DocumentFormat.TOML,
                "[\"ж\"]\n\"ю\" = \"{secret}яя\"\n\"юю\" = [\"я\"]\n", DocumentFormat.XML,
                "<ж ю=\"я\"><ю>{secret}яя{/secret}</ю></ж>");
        for (DocumentFormat format : documents.keySet().stream().sorted().toList()) {
            int rejected = 0;
            for (int round = 0; round < 200; round++) {
                StringBuilder text = new StringBuilder(documents.get(format));
                text.setCharAt(random.nextInt(text.length()), syntax.charAt(random.nextInt(syntax.length())));
                if (text.indexOf("{secret}") >= 0 && format.check(text.toString()).isPresent()) {
                    InvalidDocumentException e = catchThrowableOfType(InvalidDocumentException.class,
                            () -> new Publication(format, text.toString(), null));
                    assertThat(e.flaw() + e.getMessage() + e.report()).as("seed %d: %s", seed, text).isASCII();
                    rejected++;
                }
            }
            assertThat(rejected).as("seed %d: %s", seed, format).isPositive();
        }
    }
}
