package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The verdict on a checkout equals what happens when the program git pushes it. */
class GitCheckTest extends GitCommandTest {
    @BeforeEach
    void runAnInstance() {
        host.commit(Map.of("live/application.yml", "a: 1\n", "live/orders.yml", "a: 1\n", "live/stock.yml", "a: 1\n",
                "shared.yml", "a: 7\n", ".gitignore", "*-local.yml\n"));
        follow("'folder': 'live', 'exclude': ['drafts'], 'searchPaths': ['apps/{application}'], ");
        admin().ok("PUT", "/configs/stock/schema", "{'schema': '{\\'properties\\': {\\'a\\': {\\'maximum\\': 5}}}'}");
        register("one");
        report("orders", 1, 1, "");
        checkOut();
        become(user("job", "reader", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true                                                              | 0 | 3 checked, 0 changed
            echo 'a: 2' >orders.yml; echo 'b=1' >mail.properties              | 0 | 2 changed
            printf 'a: 2\\r\\na: 3\\r\\n' >orders.yml                             | 1 | orders.yml:2:1: error
            printf 'a=caf\\351\\na=2\\n' >mail.properties                         | 0 | ISO 8859-1
            echo 'a: b: c' >orders-eu.yml; echo 'a: 2' >stock.yml             | 1 | orders-eu.yml:1
            echo 'a: b: c' >application.yml; echo 'a: 2' >stock.yml           | 1 | all applications are held back
            mkdir drafts; echo : : : >drafts/a.yml; echo 'a: b: c' >../x.yml  | 0 | 0 changed
            echo 'a: b: c' >orders-local.yml; echo 'a: b: c' >.orders.yml     | 0 | 0 changed
            echo 'a: 9' >stock.yml                                            | 1 | stock.yml:1
            echo 'a: "{roster}orders/db#pin"' >orders.yml                     | 1 | is not set
            echo 'password: hunter2' >>orders.yml                             | 0 | orders.yml:2:11: warning
            rm stock.yml                                                      | 0 | stock: note: The item is deleted
            rm orders.yml                                                     | 4 | 1 running instance depends on it
            mkdir old; mv orders.yml stock.yml old                            | 4 | orders: error: has no file
            mkdir -p apps/orders; mv orders.yml apps/orders/application.yml   | 0 | 0 changed
            ln -sf ../shared.yml orders.yml                                   | 0 | 1 changed
            ln -sf gone.yml orders.yml                                        | 1 | symbolic link
            ln -sf ../.git/HEAD orders.yml                                    | 1 | symbolic link
            ln -s . again; head -c 1100000 /dev/zero >big.bin                 | 0 | big.bin: warning: is left out
            echo 'b=2' >orders.properties                                     | 0 | 2 changed
            cd ..; mv live other                                              | 1 | no text file in the folder live
            """)
    void theVerdictIsThatOfTheSync(String edit, int code, String output) throws Exception {
        assertThat(new ProcessBuilder("sh", "-ec", edit).directory(folder.resolve("repo/live").toFile()).start()
                .waitFor()).isZero();
        Map<String, Long> before = versions();

        String said = roster(code, "config check ./repo");
        assertThat(said).contains(output);
        assertThat(versions()).isEqualTo(before);

        git("add", "-A");
        git("commit", "-q", "--allow-empty", "-m", "Edit");
        git("push", "-q");
        JsonNode status = admin().ok("POST", "/git/fetch", "");
        Map<String, Long> after = versions();
        assertThat(status.at("/failure/cause").asString(""))
                .isEqualTo(Map.of(0, "", 1, "refused", 4, "unconfirmed").get(code));
        assertThat(said).contains(status.at("/failure/reason").asString(""), " "
                + Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct()
                        .filter(item -> !Objects.equals(before.get(item), after.get(item))).count()
                + " changed");
        status.at("/failure/faults").forEach(fault -> assertThat(said).contains(fault.get("text").asString()));
        status.get("notes").forEach(note -> assertThat(said).contains(note.get("file").asString()));
    }

    @Test
    void aReaderCannotConfirmAGuessedSecret() throws IOException {
        host.commit(Map.of("live/stock.yml", "pin: \"{secret}1234\"\n"));
        admin().ok("POST", "/git/fetch", "");

        write("repo/live/stock.yml", "pin: \"{secret}4321\"\n");
        String wrong = roster(0, "config check ./repo/live");
        write("repo/live/stock.yml", "pin: \"{secret}1234\"\n");

        assertThat(roster(0, "config check ./repo/live")).isEqualTo(wrong);
    }

    private Map<String, Long> versions() {
        return admin().read("/configs").get("items").valueStream()
                .collect(Collectors.toMap(item -> item.get("name").asString(), item -> item.get("version").asLong()));
    }
}
