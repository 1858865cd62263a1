package dev.roster.console.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.layout.Texts;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.i18n.LocaleContextHolder;

class FlagSentencesTest {
    private static final String BETA = "{'if':[{'in':[{'var':'plan'},['beta']]},'on',"
            + "{'fractional':[['on',10],['off',90]]}]}";

    private final FlagSentences sentences = new FlagSentences(Texts.source());

    @BeforeEach
    void inEnglish() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    static String set(String targeting) {
        return ("{'flags':{'f':{'state':'ENABLED','variants':{'on':true,'off':false},'defaultVariant':'off',"
                + "'targeting':" + targeting + "}}}").replace('\'', '"');
    }

    static Flag flag(String targeting) {
        return FlagSet.parse(set(targeting)).flags().get("f");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {} | Off for everyone
            {'fractional':[['off',995],['on',5]]} | On for 0.5 % of users
            {'fractional':[['on',999999],['off',1]]} | On for 99.99 % of users
            {'if':[{'in':[{'var':'id'},[42,'42','43']]},'on',null]} | On for id 42 or “43”
            {'if':[{'!=':[{'var':'a'},'b']},'off','on']} | Off for a other than b; otherwise on
            {'if':[{'!':[{'<':[{'var':'age'},18]}]},'on','off']} | On for not (age < 18)
            {'if':[{'<':[{'var':'a'},1,2]},'on']} | On for a custom condition
            {'if':[{'in':[{'var':'a'},'abc']},'on']} | On for a custom condition
            {'fractional':[{'var':'org'},['on',10],['off',90]]} | Custom targeting
            {'if':[]} | Invalid: applications use the default in their code
            """)
    void describesTargetingThatAnUntouchedFormKeeps(String targeting, String sentence) {
        Flag flag = flag(targeting);

        assertThat(sentences.of(flag)).isEqualTo(sentence);
        assertThat(FlagForm.of(flag).definition()).isEqualTo(flag.definition());
    }

    @Test
    void usesTheLanguageOfTheRequest() {
        assertThat(sentences.changes(null, set(BETA)))
                .containsExactly(new FlagChange("f", null, "On for plan beta and 10 % of others"));
        LocaleContextHolder.setLocale(Locale.CHINESE);
        assertThat(sentences.changes(set(BETA), null))
                .containsExactly(new FlagChange("f", "对 plan 为 beta 的用户及 10% 的其他用户开启", null));
    }

    @Test
    void claimsNothingAboutUnreadableText() {
        for (String text : List.of("{", "a: b: c", "[]", " ", "{\"flags\": [1]}", "[".repeat(5000))) {
            assertThat(sentences.changes(set(BETA), text)).isEmpty();
        }
        assertThat(sentences.changes("flags: {f: {state: DISABLED, targeting: {if: [{and: []}]}}}", "flags: {f: }"))
                .hasSize(1);
    }

    @Test
    void reportsAChangeThatItsWordsCannotShow() {
        FlagSentences.Summary summary = sentences.summary("roster.flags.a", set("{'var':'a'}"), set("{'var':'b'}"));

        assertThat(summary.complete()).isFalse();
        assertThat(summary.flags().getFirst().after()).endsWith("(with different details)");
    }
}
