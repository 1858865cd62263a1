package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.i18n.LocaleContextHolder;

class MomentsTest {
    private static final Instant NOW = Instant.parse("2026-11-21T09:30:00Z");

    private final Moments moments = moments();

    @AfterEach
    void forgetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void showsUtcWhereverItRuns() {
        assertThat(moments.full(Instant.parse("2026-01-02T03:04:05.678Z"))).isEqualTo("2026-01-02 03:04:05 UTC");
    }

    @ParameterizedTest
    @CsvSource({"PT0S,just now", "PT-4S,just now", "PT30S,30 seconds ago", "PT1M,1 minute ago",
            "PT59M59S,59 minutes ago",
            "PT25H,1 day ago", "PT240H,10 days ago", "PT-2H,in 2 hours", "PT-720H,in 30 days", "P-3659D,in 10 years"})
    void saysHowLongAgoItWas(Duration ago, String expected) {
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(moments.relative(NOW.minus(ago))).isEqualTo(expected);
    }

    @Test
    void saysItInTheLanguageOfTheRequest() {
        LocaleContextHolder.setLocale(Locale.CHINESE);

        assertThat(moments.relative(NOW.minusSeconds(180))).isEqualTo("3 分钟前");
    }

    @ParameterizedTest
    @CsvSource({"PT0S,0 s", "PT30S,30 s", "PT90S,1 min 30 s", "PT12H,12 h", "PT24H,1 day", "PT0.5S,500 ms",
            "P30D,30 days", "P365D,1 year", "P366D,1 year", "P400D,1 year 35 days", "P3660D,10 years",
            "P1096D,3 years",
            "PT25H1S,1 day 1 hour 1 second"})
    void showsDurations(Duration duration, String expected) {
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(moments.duration(duration)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"PT20.5S,20 s", "PT36M10S,36 min", "PT4H10M5S,4 h 10 min", "PT51H5M,2 days 3 hours", "PT-2M,2 min"})
    void saysForHowLongAsExactlyAsPeopleCare(Duration ago, String expected) {
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(moments.since(NOW.minus(ago))).isEqualTo(expected);
    }

    @Test
    void showsAndReadsTimesInTheZoneOfTheRequest() {
        LocaleContextHolder.setTimeZone(TimeZone.getTimeZone("Asia/Shanghai"));

        assertThat(moments.clock(Instant.parse("2026-11-20T16:00:00Z"))).isEqualTo("00:00");
        assertThat(moments.clock(Instant.parse("2026-11-20T15:59:00Z"))).isEqualTo("2026-11-20 23:59");
        assertThat(moments.parse("2026-11-21T17:30")).contains(NOW);
        assertThat(moments.parse("tomorrow")).isEmpty();
        assertThat(moments.parse("+999999999-01-01T00:00")).isEmpty();
    }

    private static Moments moments() {
        return new Moments(Texts.source(), InstantSource.fixed(NOW));
    }
}
