package dev.roster.server.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionReaderTest {
    private DefinitionFolder folder;

    @BeforeEach
    void makeFolder(@TempDir Path directory) {
        folder = new DefinitionFolder(directory);
    }

    @ParameterizedTest
    @CsvSource({"'',rw-------", "mode: 0640,rw-r-----", "mode: 640,rw-r-----", "mode: \"0751\",rwxr-x--x"})
    void readsTheModeAsOctalHoweverItIsWritten(String line, String mode) throws IOException {
        folder.define("a", "", line);

        assertThat(DefinitionReader.readAll(folder.path()).getFirst().mode())
                .isEqualTo(PosixFilePermissions.fromString(mode));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            relaod: x            | "'relaod' is not known, expected one of [template,"
            mode: 0999           | mode is '0999', expected octal
            timeout: 30          | timeout is '30', expected a time
            timeout: 0s          | timeout is '0s', expected a time above 0
            max-wait: 1ms        | max-wait is '1ms', expected at least min-wait
            when-empty: skip     | when-empty is 'skip', expected keep or render
            owner: nobody-at-all | owner is 'nobody-at-all', expected a user
            reload: [a, b]       | reload needs one value
            to: ../other         | to appears twice
            """)
    void namesFileLineAndExpectation(String line, String message) throws IOException {
        folder.define("a", "", line);

        assertRefused("a.yaml, line 4: " + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {template: a.ftl, to: ../b}                     | syntax is missing, expected one of [nginx,
            {template: a.ftl, syntax: env}                  | to is missing
            {template: a.ftl, to: a.yaml, syntax: env}      | outside the folder of the definitions
            {template: /etc/passwd, to: ../b, syntax: env}  | expected the name of a file in
            {template: a.ftl, to: ../a, syntax: env}        | writes the same file
            {template                                       | is not valid YAML
            """)
    void refusesWhatCannotBeMeant(String definition, String message) throws IOException {
        folder.define("a", "");
        Files.writeString(folder.path().resolve("b.yaml"), definition);

        assertRefused(message);
    }

    @Test
    void findsAMistakeInATemplateAtOnce() throws IOException {
        folder.define("a", "fine\n<#lisst x>");

        assertRefused("a.ftl, line 2");
    }

    @Test
    void refusesADefinitionThatEverybodyMayWrite() throws IOException {
        folder.define("a", "");
        Files.setPosixFilePermissions(folder.path().resolve("a.yaml"), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertRefused("chmod o-w");
    }

    @Test
    void holdsIncludedTemplatesToTheSameRules() throws IOException {
        folder.define("a", "<#include 'part.ftl'>");
        Path part = Files.writeString(folder.path().resolve("part.ftl"), "<#lisst x>");
        assertRefused("part.ftl, line 1");

        Files.setPosixFilePermissions(Files.writeString(part, "fine"), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertRefused("chmod o-w " + part);
    }

    private void assertRefused(String message) {
        assertThatThrownBy(() -> DefinitionReader.readAll(folder.path())).isInstanceOf(InvalidDefinitionException.class)
                .hasMessageContaining(message);
    }
}
