package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Configuration out of a real server and in, as the command does it. */
class ConfigCommandTest extends ServerTest {

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int run(String namespace, String... words) {
        List<String> arguments = new ArrayList<>(List.of("config"));
        arguments.addAll(List.of(words));
        arguments.add("--url=http://127.0.0.1:" + port());
        arguments.add("--password-file=" + dataDirectory().resolve("admin-password"));
        arguments.add("--namespace=" + namespace);
        said.reset();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new OperatorCommand(stream, stream).run(arguments.toArray(String[]::new));
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(path).toString(), Files.readString(path));
            }
        }
        return files;
    }

    @Test
    void bringsAGitTreeOf2000FilesInAndOut() throws IOException {
        Path tree = Files.createDirectories(folder.resolve("tree/.git")).getParent();
        Files.writeString(tree.resolve(".git/HEAD"), "ref: refs/heads/main\n");
        Files.writeString(tree.resolve("README.md"), "# Configuration\n");
        for (int i = 0; i < 1000; i++) {
            Path team = Files.createDirectories(tree.resolve("team-" + i % 25));
            Files.writeString(team.resolve("service-" + i + ".yml"), "# " + "x".repeat(800) + "\nport: " + i + "\n");
            Files.writeString(team.resolve("service-" + i + "-production.properties"), "port=" + i + "\n");
        }

        assertThat(run("command-1", "import", tree.toString())).as(said()).isZero();
        assertThat(said()).contains("imported from files into command-1: 2000 created, 0 changed")
                .contains("1 ignored");
        assertThat(run("command-1", "import", tree.toString())).isZero();
        assertThat(said()).contains("0 created, 0 changed, 2000 unchanged");
        JsonNode page = read(send(asAdmin("/api/v1/namespaces/command-1/configs?limit=1000")), JsonNode.class);
        assertThat(page.get("items")).hasSize(1000);

        Path out = folder.resolve("out");
        assertThat(run("command-1", "export", out.toString())).as(said()).isZero();
        assertThat(said()).contains("2001 files");
        assertThat(run("command-2", "import", out.toString())).as(said()).isZero();
        assertThat(said()).contains("imported from roster into command-2: 2000 created");
        Path again = folder.resolve("again");
        assertThat(run("command-2", "export", again.toString())).isZero();
        Map<String, String> first = files(out);
        Map<String, String> second = files(again);
        first.remove(".roster.yml");
        second.remove(".roster.yml");
        assertThat(second).isEqualTo(first).hasSize(2000);
    }

    @Test
    void saysWhatWouldBeDoneAndWhatIsWrong() throws IOException {
        Path tree = Files.createDirectories(folder.resolve("tree"));
        Files.writeString(tree.resolve("good.yml"), "a: 1\n");
        Files.writeString(tree.resolve("bad.yml"), "a: 1\n b: 2\n");

        assertThat(run("command-3", "import", tree.toString(), "--preview=true")).isEqualTo(1);
        assertThat(said()).contains("created    good.yml", "malformed  bad.yml:2",
                "preview from files into command-3: 1 created, 0 changed, 0 unchanged, 0 skipped, 0 conflicting, 1 malformed");
        assertThat(run("command-3", "import", tree.toString())).isEqualTo(1);
        assertThat(said()).contains("nothing was imported", "bad.yml:2: mapping values are not allowed here");
        assertThat(run("command-3", "import", tree.toString(), "--skip-malformed=true")).isZero();
        assertThat(said()).contains("imported from files into command-3: 1 created");

        Path zip = folder.resolve("out.zip");
        assertThat(run("command-3", "export", zip.toString())).isZero();
        assertThat(run("command-4", "import", zip.toString(), "--comment=copied")).isZero();
        assertThat(said()).contains("imported from roster into command-4: 1 created");
        assertThat(run("command-4", "import", zip.toString(), "--conflict=maybe")).isEqualTo(1);
        assertThat(said()).contains("answered 400");
    }

    @Test
    void packsASingleDocumentAndLeavesAnExportAsItIs() throws IOException {
        Path document = Files.writeString(folder.resolve("orders.yml"), "a: 1\n");
        Path export = Files.writeString(folder.resolve("consul.json"),
                "\ufeff[{\"key\": \"config/stock/data\", \"value\": \"YTogMQo=\"}]", StandardCharsets.UTF_16LE);

        assertThat(run("command-5", "import", document.toString())).as(said()).isZero();
        assertThat(said()).contains("created    orders.yml", "orders: yaml, UTF-8, file", "1 created");
        assertThat(run("command-5", "import", export.toString())).as(said()).isZero();
        assertThat(said()).contains("stock: yaml", "consul, detected by: a list in JSON, in UTF-16LE",
                "imported from consul into command-5: 1 created");
    }

    @Test
    void namesThePropertiesForWhichTheOrderMatters() throws IOException {
        assertThat(run("command-order", "order")).isEqualTo(1);
        assertThat(said()).contains("no item with properties");
        Files.writeString(folder.resolve("application-prod.yml"),
                "pool-size: 50\nsame: 1\nsettled: 1\npassword: '{secret}hunter2'\n");
        Files.writeString(folder.resolve("orders.yml"), "poolSize: 5\nsame: 1\nsettled: 2\npassword: none\n");
        Files.writeString(folder.resolve("orders-prod.yml"), "settled: 3\n");
        Files.writeString(folder.resolve("orders-api.yml"), "other: 1\n");
        assertThat(run("command-order", "import", folder.toString())).as(said()).isZero();

        assertThat(run("command-order", "order")).as(said()).isZero();

        assertThat(said()).isEqualTo("""
                orders with prod
                  password
                    Config server: "{cipher}***" from application-prod:4
                    starter:       "none" from orders:4
                  pool-size
                    Config server: "50" from application-prod:1
                    starter:       "5" from orders:1
                Differences: 2. Applications: 2. Profiles: default; prod.
                """);
        assertThat(run("command-order", "order", "orders", "--profiles=dev,eu")).isZero();
        assertThat(said()).startsWith("Differences: 0. Applications: 1.");
        assertThat(problem(send(
                asAdmin("/api/v1/namespaces/command-order/effective-config/comparison?application=orders&order=mine")))
                .detail())
                .contains("starter or config-server");
    }

    @Test
    void promotesWhatItHasPreviewed() throws IOException {
        Path orders = folder.resolve("orders.yml");
        Files.writeString(orders, "pool: 10\nurl: prod\n");
        assertThat(run("command-to", "import", orders.toString())).isZero();
        Files.writeString(orders, "pool: 20\nurl: test\nkey: '{secret}hunter2'\n");
        assertThat(run("command-from", "import", orders.toString())).isZero();
        assertThat(run("command-to", "specific", "orders", "--add=url", "--add=zone")).as(said()).isZero();
        assertThat(run("command-to", "specific", "orders")).isZero();
        assertThat(said()).isEqualTo("url\nzone\n");

        assertThat(run("command-to", "promote", "orders", "--from=command-from")).as(said()).isZero();
        assertThat(said()).startsWith("""
                property key: not set -> "{cipher}***" (secret: you may not read the secrets of command-from)
                property pool: "10" -> "20" in orders
                property url: "prod" -> "test" (environment-specific)
                item orders: differs
                """);
        assertThat(run("command-to", "promote", "--from=command-from", "--item=orders", "--preview")).isZero();
        assertThat(said()).contains("url: stays \"prod\" (environment-specific)", "pool: \"10\" -> \"20\"");
        String revision = said().replaceAll("(?s).*(--revision=\\d+).*", "$1");
        assertThat(run("command-to", "promote", "--from=command-from", "--item=orders", revision)).isZero();
        assertThat(said()).endsWith("Created change set 1 in command-to. It is not published yet.\n");

        assertThat(run("command-to", "specific", "orders", "--remove=url")).isZero();
        assertThat(run("command-to", "promote", "--from=command-from", "--item=orders", revision)).isEqualTo(1);
        assertThat(said()).contains("409", "compare again");
        assertThat(run("command-to", "promote", "orders", "--from=command-from", "--property=url")).isZero();
        assertThat(said()).contains("Created change set 2");
    }

    @Test
    void keepsTheFoldersOfAFolder() throws IOException {
        Path tree = folder.resolve("tree");
        Files.writeString(Files.createDirectories(tree.resolve("orders")).resolve("application.yml"), "a: 1\n");

        assertThat(run("command-6", "import", tree.toString(), "--preview=true")).as(said()).isZero();
        assertThat(said()).contains("orders: yaml, UTF-8, file of the application orders");
        assertThat(run("command-6", "import", tree.toString(), "--preview=true", "--keep-folder=false")).isZero();
        assertThat(said()).contains("application: yaml", "the top-level folder orders is left out");
    }

    @Test
    void purgesOnlyWhatASavedPreviewOfTheSameNamespaceLists() throws IOException {
        Path orders = folder.resolve("orders.yml");
        String file = folder.resolve("purge.json").toString();
        for (int version = 1; version <= 6; version++) {
            Files.writeString(orders, "a: " + version);
            assertThat(run("command-purge", "import", orders.toString(), "--conflict=new_version")).as(said()).isZero();
        }
        assertThat(run("command-purge", "purge")).isZero();
        assertThat(said()).contains("nothing to purge");
        assertThat(run("command-purge", "retention", "--versions=4")).as(said()).isZero();
        assertThat(run("command-purge", "purge", "--save=" + file)).isZero();
        assertThat(said()).contains("orders: versions 1-2", "Nothing was changed");
        assertThat(run("command-purge", "retention", "--versions=2", "--days=30")).as(said()).isZero();
        assertThat(said()).contains("last 2 versions, for 30 days");

        assertThat(run("command-other", "purge", "--apply=" + file)).isOne();
        assertThat(run("command-purge", "purge", "--apply=" + orders)).isOne();
        assertThat(run("command-purge", "purge", "--apply=" + file)).isZero();

        assertThat(said()).contains("Deleted 2 versions");
        assertThat(run("command-purge", "purge")).isZero();
        assertThat(said()).contains("orders: versions 3-4");
    }
}
