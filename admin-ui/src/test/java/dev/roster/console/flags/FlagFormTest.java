package dev.roster.console.flags;

import static dev.roster.console.flags.FlagSentencesTest.flag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlagFormTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            in | auto | 42, 43 | 42 | true
            in | auto | 42, 43 | "43" | true
            in | auto | 007 | 7 | false
            in | auto | true | true | true
            in | string | 42 | 42 | false
            in | number | 42 | "42" | false
            not-in | auto | 42 | 42 | false
            equals | auto | beta | "beta" | true
            equals | auto | 42 | "42" | true
            equals | auto | true | true | true
            equals | auto | true | "true" | true
            equals | auto | 1234567890123456789 | "1234567890123456788" | false
            at_least | auto | 18 | 18 | true
            not-starts_with | auto | 4 | "42" | false
            """)
    void valuesHaveTypes(String test, String type, String operand, String passed, boolean matches) {
        Object logic = new Condition("a", test, operand, type).toLogic();
        Flag flag = flag("{'if':[" + FlagJson.compact(logic) + ",'on']}");

        assertThat(flag.evaluate(_ -> FlagJson.read(passed), InstantSource.system()).value()).isEqualTo(matches);
        assertThat(Condition.of(logic).map(Condition::toLogic)).contains(logic);
    }

    @Test
    void rejectsAValueOfAnotherType() {
        assertThatThrownBy(new Condition("age", "below", "ten", "auto")::toLogic).hasMessage("flags.flaw.number");
    }

    @Test
    void hasNoRowForValuesThatAFieldWouldChange() {
        for (Object values : List.of(List.of("a,b"), List.of(" a"), List.of("a\nb"), List.of(1, "b"), List.of())) {
            assertThat(Condition.of(Map.of("in", List.of(Map.of("var", "a"), values)))).isEmpty();
        }
    }

    @Test
    void theSliderKeepsUsersInTheirVariants() {
        FlagForm form = FlagForm.read(flag("{'fractional':[['off',90],['on',10]]}"), Map.of("percent", "20"));

        assertThat(form.definition().get("targeting")).hasToString("{fractional=[[off, 80], [on, 20]]}");
    }
}
