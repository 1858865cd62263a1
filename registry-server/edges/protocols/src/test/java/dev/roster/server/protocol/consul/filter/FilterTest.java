package dev.roster.server.protocol.consul.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterTest {
    private record Service(String id, int port, List<String> tags, Map<String, String> meta,
            boolean enableTagOverride) {}

    private record Check(String status, List<String> serviceTags) {}

    private record Entry(Service service, List<Check> checks) {}

    private static final Entry WEB = new Entry(new Service("w1", 80, List.of("v1", "B"), Map.of("a", "bc"), false),
            List.of(new Check("passing", List.of()), new Check("critical", List.of("v1", "B"))));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Service.Meta.a == bc                                            | true
            Service.Meta.x == ""                                            | false
            Service.Meta.x != "1"                                           | true
            a in Service.Meta                                               | true
            b in Service.Meta.a                                             | true
            b not in Service.Meta.x                                         | true
            Service.Meta["a"] matches "^b"                                  | true
            Service.Meta.a not matches "c$"                                 | false
            Service.Tags contains v1                                        | true
            "b" in Service.Tags                                             | false
            Service.Tags is not empty                                       | true
            Service.Port == "80"                                            | true
            Checks.Status == passing                                        | true
            Checks.Status != passing                                        | true
            v1 not in Checks.ServiceTags                                    | true
            Checks is empty                                                 | false
            not Service.Port == 1 and Service.Port == 2                     | false
            Service.Port == 80 or Service.Port == 1 and Service.Port == 2   | true
            (Service.Port == 80 or Service.Port == 1) and Service.Port == 2 | false
            Service.EnableTagOverride==false                                | true
            Service.ID matches `w\\d`                                       | true
            """)
    void decidesAsConsulDoes(String expression, boolean matches) {
        assertThat(Filter.parse(expression, Entry.class).matcher().test(WEB)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service.Port == 1                           | one of Service, Checks in place of service
            Service.Port.x == 1                         | ends before x
            Service == 1                                | one of its fields
            Service.Tags == v1                          | for a list or map
            Service.Port == x                           | a whole number
            Service.Port is empty                       | == or !=
            Service.Port ==                             | a value at character 16
            Service.Port > 1                            | at character 14
            Service.ID == "w1                           | at character 18
            Service.ID == a b                           | or the end
            Service.ID matches "\\d"                    | backticks
            Service.ID matches "("                      | RE2
            Service.ID matches "((a{1000}){1000}){999}" | lower counts
            """)
    void saysWhatIsWrong(String expression, String expected) {
        assertRefused(expression, expected);
    }

    @Test
    void boundsLengthAndDepth() {
        assertRefused("x".repeat(Filter.MAX_CHARACTERS + 1), "4096 characters");
        assertRefused("not (".repeat(500), "32 levels");
        assertRefused("Service.ID matches a or ".repeat(9), "8 regular expressions");
        assertRefused("Service.ID matches `" + "(".repeat(2000) + ")".repeat(2000) + "`", "shorter");
    }

    @Test
    void boundsTheWorkForOneAnswer() {
        Predicate<Check> matcher = Filter.parse("Status matches `^b{900}`", Check.class).matcher();
        Check large = new Check("a".repeat(60_000), List.of());

        assertThat(matcher.test(large)).isFalse();
        assertThatThrownBy(() -> matcher.test(large)).hasMessageContaining("too much work");
    }

    @Test
    void boundsTheSearchForALongText() {
        Predicate<Check> matcher = Filter.parse("Status contains " + "a".repeat(4000) + "b", Check.class).matcher();

        assertThatThrownBy(() -> matcher.test(new Check("a".repeat(60_000), List.of())))
                .hasMessageContaining("too much work");
    }

    private static void assertRefused(String expression, String expected) {
        assertThatThrownBy(() -> Filter.parse(expression, Entry.class)).isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining(expected);
    }
}
