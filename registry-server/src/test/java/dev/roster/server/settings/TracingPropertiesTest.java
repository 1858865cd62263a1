package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TracingPropertiesTest {

    @ParameterizedTest
    @CsvSource({"http://collector:4318, http://collector:4318/v1/traces",
            "https://collector/, https://collector/v1/traces",
            "https://collector/otlp/v1/traces, https://collector/otlp/v1/traces"})
    void addsThePathOfTracesUnlessThereIsOne(String given, URI url) {
        assertThat(new TracingProperties(given, null, 1, "roster", null).url()).contains(url);
    }

    @Test
    void isOffWithAnEmptyEndpointAndRefusesAShareBeyondAll() {
        assertThat(new TracingProperties("", null, 1, "roster", null).url()).isEmpty();
        assertThatThrownBy(() -> new TracingProperties("", null, 10, "roster", null)).hasMessageContaining("0 to 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Authorization=Bearer s3cret", "Host: s3cret", "Key: s3creté", ""})
    void refusesHeadersWithoutShowingThem(String line, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("headers"), line);

        assertThatThrownBy(new TracingProperties("http://collector", file, 1, "roster", null)::readHeaders)
                .hasMessageContaining("roster.tracing.headers-file").hasMessageNotContaining("s3cret");
    }
}
