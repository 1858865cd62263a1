package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.Problem.Violation;
import dev.roster.api.config.ConfigFinding;
import dev.roster.console.layout.ServerTexts.Remark;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.i18n.LocaleContextHolder;

class ServerTextsTest {
    private final ServerTexts texts = new ServerTexts(Texts.source());

    @AfterEach
    void forgetTheLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 to 1,000 | Enter a value from 1 to 1,000.
            PT5S to P30D | Enter a value from 5 seconds to 30 days.
            PT1H to PT87600H | Enter a value from 1 hour to 10 years.
            at most 200 characters | Enter at most 200 characters.
            1 min (PT1M) to 366 days (P366D) | This value is not valid. Use 1 min to 366 days.
            PT0.1S (100 milliseconds) to the interval, as an ISO 8601 duration | This value is not valid. Use 100 milliseconds to the interval.
            the name of a namespace | This value is not valid. Use the name of an environment.
            """)
    void saysWhatAFieldAccepts(String expected, String shown) {
        assertThat(texts.invalid(expected)).hasToString(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            role reader is needed on items/orders in namespace shop | Role reader is needed on the item orders in environment shop.
            item shop/roster.flags.orders was changed | The flag set of orders was changed.
            the grants of application:shop:orders and group:team | The grants of the application orders of shop and the group team.
            set roster.client.namespace, not the Vault namespace | set roster.client.namespace, not the Vault namespace.
            """)
    void usesTheTermsOfTheConsole(String english, String shown) {
        assertThat(texts.plain(english)).isEqualTo(shown);
    }

    @Test
    void keepsTheWordsOfADocument() {
        assertThat(texts.problem(problem("invalid-document", "found duplicate key namespace: PT5S")).english())
                .isEqualTo("Found duplicate key namespace: PT5S.");
        assertThat(texts.advice("password is plain text", "{secret}"))
                .isEqualTo("password is plain text. Use {secret}.");
    }

    @Test
    void leavesOutADetailThatRepeatsAViolation() {
        Violation weight = new Violation("weight", "-1", "0 to 100", null, null);

        assertThat(texts.problem(problem("invalid-argument", "weight: expected 0 to 100", weight)).english()).isEmpty();
        assertThat(texts.problem(problem("of-a-later-server", "it is late")))
                .isEqualTo(new Remark("The server rejected the request.", "It is late."));
    }

    @ParameterizedTest
    @EnumSource(ConfigFinding.Kind.class)
    void translatesEveryKindOfFinding(ConfigFinding.Kind kind) {
        LocaleContextHolder.setLocale(Locale.CHINESE);

        for (String replacement : new String[]{null, "b"}) {
            assertThat(texts.finding(new ConfigFinding(kind, 1, 1, "a", "a is odd", "another", replacement, false,
                    List.of("orders"), null)).text()).containsPattern("\\p{IsHan}").contains("orders")
                    .doesNotContain("odd", "another");
        }
    }

    private static Problem problem(String code, String detail, Violation... violations) {
        return new Problem(URI.create("about:blank"), "", 400, detail, "/", code, null, null, List.of(violations), null,
                null, null);
    }
}
