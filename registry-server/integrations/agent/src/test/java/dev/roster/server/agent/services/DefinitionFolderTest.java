package dev.roster.server.agent.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.server.argument.NamespaceName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionFolderTest {
    @TempDir
    Path directory;

    private List<Definition> told = List.of();
    private DefinitionFolder folder;

    @BeforeEach
    void open() {
        folder = new DefinitionFolder(directory, new Defaults(NamespaceName.DEFAULT, "10.0.0.7"), now -> told = now);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
        settle();
    }

    private void settle() {
        folder.look();
        folder.look();
    }

    private List<String> instances() {
        return told.stream().map(one -> one.key().service().name() + " " + one.key().id()).toList();
    }

    @Test
    void readsYamlAndJsonWithDefaults() throws IOException {
        write("a.json", "{\n\t\"service\": \"cache\",\n\t\"port\": 6379\n}");
        write("b.yaml", """
                service: db
                id: main
                port: 5432
                version: 17.10
                ports: {metrics: 9187}
                tags: [primary]
                metadata: {rack: 07}
                ttl: 15s
                checks:
                  - tcp:
                  - http: {path: /health, port: 9187, tls: {verify: false}}
                    host: 127.0.0.1
                    interval: PT2S
                  - {id: ready, command: [pg_isready, -q], timeout: 500ms}
                ---
                service: db
                port: 5433
                """);
        write("b.yaml~", "an editor's copy");

        assertThat(folder.troubles()).isEmpty();
        assertThat(instances()).containsExactly("cache 10.0.0.7:6379", "db main", "db 10.0.0.7:5433");
        InstanceRegistration main = told.get(1).registration();
        assertThat(main.version()).isEqualTo("17.10");
        assertThat(main.metadata()).isEqualTo(Map.of("rack", "07"));
        assertThat(main.ports()).isEqualTo(Map.of("metrics", 9187));
        assertThat(main.checks()).allMatch(check -> Duration.ofSeconds(15).equals(check.ttl())).extracting("id")
                .containsExactly("tcp", "http", "ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            service: a/port: eighty                             | line 2: port is 'eighty', expected a whole number
            service: a/port: 70000                              | line 2: port is '70000', expected 1 to 65535
            service: a                                          | line 1: port is missing, expected 1 to 65535, such as port: 8080
            port: 1/service: a b                                | line 2: service is 'a b', expected 1 to 128 letters
            service: a/prot: 1                                  | line 2: a definition has no field 'prot', expected one of service,
            service: a/port: 1/port: 2                          | line 3: port appears twice
            service: a/port: 1/tags: x                          | line 3: tags is 'x', expected a list
            service: a/port: 1/ttl: 0s                          | line 3: ttl is 'PT0S', expected PT1S
            service: a/port: 1/checks:/- id: x                  | line 4: a check has 0 methods, expected just one of http, tcp, grpc, command
            service: a/port: 1/checks:/- tcp:/  interval: soon  | line 5: interval is 'soon', expected a duration such as
            service: a/port: 1/checks:/- tcp:/  timeout: 1m     | line 5: checks.timeout is 'PT1M', expected
            service: a/port: 1/checks:/- tcp:/- tcp:            | line 4: checks is 'tcp', expected each id once
            service: a/port: 1/checks:/- command: []            | line 4: the program of command is missing
            service: a/  port: 1                                | line 2: this is neither YAML nor JSON
            service: a/port: 1/---/service: a/port: 1           | line 4: the instance 10.0.0.7:1 of a is also in a.yaml, expected another id
            ""                                                  | line 1: there is no definition
            """)
    void aBrokenFileNamesLineAndCureAndChangesNothing(String lines, String said) throws IOException {
        write("a.yaml", "service: good\nport: 80");

        write("a.yaml", lines.replace('/', '\n'));

        assertThat(folder.troubles()).singleElement().asString().startsWith(directory.resolve("a.yaml") + ", " + said);
        assertThat(instances()).containsExactly("good 10.0.0.7:80");
    }

    @Test
    void followsFilesThatMoveAndGoButNotOneThatIsBeingReplaced() throws IOException {
        write("z.yaml", "service: a\nport: 1");
        Files.delete(directory.resolve("z.yaml"));
        folder.look();
        assertThat(instances()).hasSize(1);

        Files.writeString(directory.resolve("z.yaml"), "service: z\nport: 1");
        write("a.yaml", "service: a\nport: 1");
        assertThat(folder.troubles()).isEmpty();
        assertThat(instances()).containsExactly("a 10.0.0.7:1", "z 10.0.0.7:1");

        Files.delete(directory.resolve("a.yaml"));
        settle();
        assertThat(instances()).containsExactly("z 10.0.0.7:1");
    }

    @Test
    void runsNoCommandThatAnybodyCouldHaveWritten() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));

        write("a.yaml", "service: a\nport: 1\nchecks: [{command: [true]}]");

        assertThat(folder.troubles()).singleElement().asString().contains("chmod o-w");
        assertThat(told).isEmpty();
    }

    @Test
    void readsUtf16AndDoesNotGarbleLatin1() throws IOException {
        String text = "service: db\nport: 1\ntags: [Büro]";
        Files.writeString(directory.resolve("a.YML"), text, StandardCharsets.UTF_16);
        Files.writeString(directory.resolve("b.yaml"), text + "\nid: b", StandardCharsets.ISO_8859_1);

        settle();

        assertThat(told).flatMap(one -> one.traits().tags()).containsExactly("Büro");
        assertThat(folder.troubles()).singleElement().asString().contains("b.yaml", "not UTF-8", "line 3");
    }

    @Test
    void readsNullAsAbsentAndBooleansInAnyCase() throws IOException {
        write("a.yaml", "{service: db, port: 1, host: null, secure: True, metadata: {a: null, b: 'null'}}");

        assertThat(instances()).containsExactly("db 10.0.0.7:1");
        assertThat(told.getFirst().endpoint().secure()).isTrue();
        assertThat(told.getFirst().traits().metadata()).isEqualTo(Map.of("b", "null"));
    }

    @Test
    void namesMistakesThatAreHardToSee() throws IOException {
        write("a.yaml", "service:\u00a0db\nport: 1");
        write("b.json", "// old\n{\n\"service\": \"db\"}");

        assertThat(folder.troubles()).satisfiesExactly(one -> assertThat(one).contains("line 1 has a no-break"),
                one -> assertThat(one).contains("line 1 looks like a comment"));
    }
}
