package dev.roster.server.protocol.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFormsTest {

    @ParameterizedTest
    @CsvSource({"0, 0s", "90s, 1m30s", "1.5h, 1h30m0s", ".5s, 500ms", "+1s1ms, 1.001s", "1500ns, 1.5µs", "2us, 2µs",
            "7ns, 7ns"})
    void readsAndWritesDurationsAsGoDoes(String given, String written) {
        assertThat(GoDuration.parse(given).map(GoDuration::format)).hasValue(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "s", "1d", "1s ", "1e3s", "1s-1s", "3000000h"})
    void knowsWhatIsNoDuration(String text) {
        assertThat(GoDuration.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', PT5M", "0s, PT5M", "-1s, PT5M", "16s, PT16S", "1h, PT10M"})
    void waitsUpToASixteenthLonger(String asked, Duration least) {
        Random random = new Random(1);

        assertThat(Stream.generate(() -> Queries.waitOf(asked, random)).limit(20)).doesNotHaveDuplicates()
                .allSatisfy(wait -> assertThat(wait).isBetween(least, least.plus(least.dividedBy(16))));
    }

    @Test
    void findsNamesInAnyCaseButKeepsThoseOfMaps() {
        Fields fields = Fields.parse("""
                {"lock_delay": "2s", "Id": "a", "Tags": null, "META": {"My_Key": "1"}, "Port": "80"}"""
                .getBytes(UTF_8));

        assertThat(fields.duration("LockDelay")).hasValue(Duration.ofSeconds(2));
        assertThat(fields.text("ID")).isEqualTo("a");
        assertThat(fields.texts("Tags")).isEmpty();
        assertThat(fields.textMap("Meta")).containsOnlyKeys("My_Key");
        assertThatThrownBy(() -> fields.number("Port", 0)).hasMessage("Invalid Port '\"80\"', expected a whole number");
    }

    @Test
    void refusesABodyOfTooManyValues() {
        assertThatThrownBy(() -> Fields.parseList(("[" + "{},".repeat(30_000) + "{}]").getBytes(UTF_8)))
                .isInstanceOf(ConsulError.class).hasMessageStartingWith("Request decode failed");
    }
}
