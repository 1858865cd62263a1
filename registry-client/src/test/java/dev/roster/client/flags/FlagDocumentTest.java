package dev.roster.client.flags;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlagDocumentTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"sem_ver": [{"var": "x"}, ">=", 1.10]}                      | "1.10.0" | "1.9.0"
            {"sem_ver": [1.10, "<=", {"var": "x"}]}                      | "1.10"   | "1.2"
            {"==": [{"var": "x"}, 1.10]}                                 | "1.10"   | "1.1"
            {"==": [{"var": "x"}, 9.90]}                                 | 9.9      | 9
            {"in": [{"var": "x"}, [9.90]]}                               | 9.9      | 9
            {"starts_with": [{"var": "x"}, 1.10]}                        | "1.10.3" | "1.1.3"
            {starts_with: [{var: x}, +49]}                               | "+4930"  | "4930"
            {in: [{var: x}, [01234]]}                                    | "01234"  | 668
            {'===': [{var: x}, 089]}                                     | "089"    | 89
            {'>=': [{var: x}, 010]}                                      | 10       | 9
            {and: [{'!!': [&v 1.10]}, {sem_ver: [{var: x}, '>=', *v]}]}  | "1.10.0" | "1.9.0"
            {and: [{'!!': [&v [&c 007]]}, {in: [{var: x}, *v]}]}         | "007"    | 7
            {and: [{'!!': [&c 007, ]}, {in: [{var: x}, [1, *c]]}]}       | "007"    | 7
            """)
    void comparesWithVersionsAndCodesAsTheyAreWritten(String rule, String matching, String other) {
        String text = """
                {"flags": {"f": {"state": "ENABLED", "variants": {"true": 0.50, "false": 1.10}, "targeting": %s}}}"""
                .formatted(rule);
        String rewritten = FlagJson.pretty(FlagDocument.read(text).fields());

        for (String set : List.of(text, "# YAML\n" + text, rewritten)) {
            Flag flag = FlagSet.parse(set).flags().get("f");
            assertThat(flag.evaluate(name -> FlagJson.read(matching), InstantSource.system()).value()).isEqualTo(0.5);
            assertThat(flag.evaluate(name -> FlagJson.read(other), InstantSource.system()).value()).isEqualTo(1.1);
        }
    }

    @Test
    void readsScalarsAsFlagdDoes() {
        String yaml = "on: [off, NO, True, ~, '1', !!str 2, 1_000, 0x1f, 010, -1e3, 9007199254740993, 1.2.3, 12:30]\n7: x\n---\n";

        assertThat(FlagDocument.read(yaml).fields()).isEqualTo(FlagJson
                .read("""
                {"on": ["off", "NO", true, null, "1", "2", 1000, 31, 8, -1000.0, 9007199254740993, "1.2.3", "12:30"], "7": "x"}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flags: [{key: a}, {key: a}] | "a" in flags[1].key
            flags: [7]                  | nothing in flags[0].key
            flags: {1: {}, "1": {}}     | "1" twice at line 1, column 16
            flags: &a {a: *a}           | an alias without an anchor
            flags: {}~---~flags: {}     | a second YAML document at line 3
            flags: {                    | neither JSON nor YAML
            ~                           | no object
            flags: {a//b: {}}           | expected a key
            flags: {a/../b: {}}         | expected a key
            """)
    void namesWhatIsWrong(String text, String problem) {
        assertThat(FlagSet.parse(text.replace('~', '\n')).problems().toString()).contains(problem);
    }

    @ParameterizedTest
    @CsvSource({"'[*a, *a]', aliases that expand", "[*a], more than 50 levels"})
    void boundsWhatAliasesExpandTo(String value, String problem) {
        String yaml = IntStream.range(0, 60).mapToObj(i -> "k" + i + ": &a " + (i == 0 ? "x" : value))
                .collect(Collectors.joining("\n"));

        assertThat(FlagSet.parse(yaml).problems().toString()).contains(problem);
    }
}
