package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DoctorCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int doctor(String... arguments) {
        out.reset();
        err.reset();
        return new OperatorCommand(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .run(Stream.concat(Stream.of("doctor"), Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void takesSettingsBetweenItsOptionsAndAnswersInJson() {
        assertThat(doctor("--roster.watch.max-streams=0", "--format", "json", "--server.port=0")).isEqualTo(4);

        JsonNode report = JsonMapper.shared().readTree(out.toString(UTF_8));
        assertThat(report.path("verdict").asString()).isEqualTo("bad");
        assertThat(report.at("/findings/0").propertyNames()).containsExactly("level", "check", "found", "expected",
                "cure");
        assertThat(report.at("/findings/0/found").asString()).contains("roster.watch.max-streams");
    }

    @Test
    void doesNotTakeAMisspeltOptionForASetting() {
        assertThat(doctor("--server.port=0", "--formt=json")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("did you mean '--format'");

        assertThat(doctor("--format=xml")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("'xml' is neither text nor json");
    }

    @Test
    void refusesWhatItCannotAskWith() {
        assertThat(doctor("--url=http://127.0.0.1:1")).isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("needs credentials");

        assertThat(doctor("--url=http://admin:hush@127.0.0.1:1")).isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("expected scheme, host and port").doesNotContain("hush");

        assertThat(doctor("--token-file=no-such-file")).isEqualTo(1);
        assertThat(out.toString(UTF_8)).isEmpty();
    }
}
