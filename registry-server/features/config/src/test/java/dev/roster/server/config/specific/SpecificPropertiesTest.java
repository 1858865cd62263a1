package dev.roster.server.config.specific;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Value;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpecificPropertiesTest {
    @Test
    void storesMarksAsTheGoldenSample() {
        Value sample = Value.of(HexFormat.of().parseHex("01020161026263"));

        assertThat(SpecificProperties.write(List.of("a", "bc"))).isEqualTo(sample);
        assertThat(SpecificProperties.read(sample)).containsExactly("a", "bc");
    }
}
