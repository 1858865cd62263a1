package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.trust.ClusterAuthority;
import dev.roster.server.trust.JoinToken;
import dev.roster.server.trust.JoinTokenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands of the jar say when they can't do it. What they do is tested with a real server. */
class OperatorCommandTest {

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int run(String... args) {
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new OperatorCommand(stream, stream).run(args);
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    @Test
    void isToldFromSettingsOfTheServer() {
        assertThat(OperatorCommand.isNamedBy(new String[]{"backup", "x"})).isTrue();
        assertThat(OperatorCommand.isNamedBy(new String[]{"restore"})).isTrue();
        assertThat(OperatorCommand.isNamedBy(new String[]{"join-token"})).isTrue();
        assertThat(OperatorCommand.isNamedBy(new String[]{"--server.port=1"})).isFalse();
        assertThat(OperatorCommand.isNamedBy(new String[0])).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "backup a b", "restore a --url=x", "backup a --loud", "restore", "config",
            "config export", "config move a", "config import a b", "config import a --loud"})
    void refusesWhatItDoesNotUnderstand(String line) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(said()).startsWith("roster: " + line.split(" ")[0]).contains("its options are [--");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sing", "agent", "start", "server", "serve", "run", "--backup=x", ""})
    void leavesOtherArgumentsToTheServer(String first) {
        assertThat(OperatorCommand.isNamedBy(new String[]{first, "x"})).isFalse();
    }

    /** The image has no launcher that would catch these, and a server would fill the volume. */
    @ParameterizedTest
    @CsvSource({"restor, 2, (did you mean 'restore'?)", "Backup, 2, unknown command 'Backup'",
            "help, 0, force-new-cluster",
            "-h, 0, force-new-cluster", "--help, 0, force-new-cluster", "version, 0, Java", "--version, 0, Java"})
    void startsNoServerForAMisspeltCommandOrAQuestion(String first, int code, String text) {
        assertThat(OperatorCommand.isNamedBy(new String[]{first, "x"})).isTrue();
        assertThat(run(first)).isEqualTo(code);
        assertThat(said()).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"backup x --overwrit=true, --overwrite", "config import x --preveiw, --preview", "members ad x, add",
            "secrets rotat x, rotate", "config improt x, import"})
    void namesTheNearestOfWhatThereIs(String line, String nearest) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(said()).contains("(did you mean '" + nearest + "'?)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"backup x --url|backup needs a value for --url",
            "backup x --overwrite=maybe|has an invalid value for option '--overwrite': 'maybe' is neither true nor false",
            "members add|members add wants one name",
            "secrets|wants one of [list, set, revert, delete, move, references, stores, refresh, keys, rotate, rotate-master]",
            "backup|backup wants one file", "restore --roster.data-dir=x|restore wants one file",
            "join-token --loud|does not know '--loud'", "render|render wants one folder",
            "members d|wants nothing, or one of [add, lead, promote, rebuild, remove]",
            "force-new-cluster now|wants nothing but its options"})
    void saysWhatIsMissingOrTooMuch(String line, String why) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(said()).contains(why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"members --url=nowhere --password-file=P", "members --url=nowhere add d --password-file=P",
            "members --url nowhere remove d --password-file P",
            "members --url=other lead --url=nowhere --token-file=P d",
            "secrets --url=nowhere keys --token-file P shop", "audit --url nowhere --password-file P verify",
            "config --url=nowhere --overwrite=true export P/new --password-file=P",
            "config --preview=true --url=nowhere --password-file=P import P --conflict=skip",
            "config import P --preview --url=nowhere --password-file=P",
            "config import P --comment=-hotfix --url=nowhere --password-file=P",
            "members --user=lead --url=nowhere --password-file=P",
            "config import --preview P --url=nowhere --password-file=P",
            "backup --overwrite P --url nowhere --user @x --password-file=P"})
    void takesOptionsBeforeAndBehindWords(String line) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "secret");

        assertThat(
                run(line.replace("P/new", folder.resolve("new").toString()).replace("P", file.toString()).split(" ")))
                .as(said()).isEqualTo(1);

        assertThat(said()).contains("--url=nowhere is not a server URL");
    }

    @Test
    void restoresNoFileThatIsNotThere() {
        assertThat(run("restore", folder.resolve("none").toString())).isEqualTo(1);
        assertThat(said()).contains("There is no file");
    }

    @Test
    void replacesNoBackupUnlessTold() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "precious");

        assertThat(run("backup", file.toString())).isEqualTo(1);

        assertThat(said()).contains("already exists", "--overwrite=true");
        assertThat(file).hasContent("precious");
    }

    @Test
    void saysThatCredentialsOrAServerAreMissing() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "secret\n");

        assertThat(run("backup", folder.resolve("b").toString(), "--password-file=" + folder.resolve("none")))
                .isEqualTo(1);
        assertThat(said()).contains("Give credentials of an admin");
        said.reset();
        assertThat(run("backup", folder.resolve("b").toString(), "--password-file=" + password,
                "--url=http://127.0.0.1:1")).isEqualTo(1);
        assertThat(said()).contains("No server responds at http://127.0.0.1:1");
        said.reset();
        assertThat(run("backup", folder.resolve("b").toString(), "--password-file=" + password, "--url=nowhere"))
                .isEqualTo(1);
        assertThat(said()).contains("--url=nowhere is not a server URL");
        assertThat(folder.resolve("b")).doesNotExist();
    }

    @Test
    void makesAJoinTokenAndSaysWhatToDoWithIt() throws IOException {
        Path file = folder.resolve("token");

        assertThat(run("join-token", file.toString())).isZero();

        JoinToken token = JoinTokenFile.read(file).getFirst();
        assertThat(said()).contains("--roster.cluster.join-token-file=" + file, ClusterAuthority.of(token).toString(),
                "readable by the server's user alone").doesNotContain(token.text());
    }

    @Test
    void replacesNoJoinToken() throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "precious");

        assertThat(run("join-token", file.toString())).isEqualTo(1);

        assertThat(said()).contains("already exists", "was not changed");
        assertThat(file).hasContent("precious");
    }

    @Test
    void makesOneJoinTokenAtATime() {
        assertThat(run("join-token", folder.resolve("a").toString(), folder.resolve("b").toString())).isEqualTo(2);
        assertThat(run("join-token", "--roster.data-dir=x")).isEqualTo(2);

        assertThat(said()).contains("roster: join-token wants one file", "does not know '--roster.data-dir=x'");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void exportsIntoNothingThatIsThere() throws IOException {
        Path zip = Files.writeString(folder.resolve("a.zip"), "precious");

        assertThat(run("config", "export", zip.toString())).isEqualTo(1);
        assertThat(run("config", "export", folder.toString())).isEqualTo(1);

        assertThat(said()).contains("a.zip already exists", folder + " is not an empty folder", "--overwrite=true");
        assertThat(zip).hasContent("precious");
    }

    @Test
    void importsNoLinksAndNothingThatIsNotThere() throws IOException {
        Path tree = Files.createDirectories(folder.resolve("tree/team"));
        Files.createSymbolicLink(tree.resolve("orders.yml"), Path.of("/etc/hostname"));

        assertThat(run("config", "import", folder.resolve("tree").toString())).isEqualTo(1);
        assertThat(run("config", "import", folder.resolve("none").toString())).isEqualTo(1);

        assertThat(said()).contains("tree/team/orders.yml is a symbolic link", "There is no file or folder");
    }
}
