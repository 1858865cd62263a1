package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigPropertiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            develop   | deadbeef | labels has develop
            a=x,a=y   | deadbeef | each label once
            a=No Name | deadbeef | namespace
            a=x       | pepper   | encrypt-salt is pepper
            """)
    void refusesLabelsAndSaltsThatCannotBe(String labels, String salt, String words) {
        assertThatThrownBy(() -> new ConfigProperties(0, "default", List.of(labels.split(",")), null, salt))
                .hasMessageContaining(words);
    }
}
