package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImportPagesTest extends ChangesTest {
    @BeforeEach
    void publishOne() {
        publish("orders", "a: 1\n");
        signInAsAdmin();
    }

    @Test
    void importsWhatItHasPreviewedWithoutASecondUpload() throws IOException {
        upload(zip(Map.of("export/DEFAULT_GROUP/orders.yaml", "a: 2\n", "export/DEFAULT_GROUP/cart.yaml", "a: café\n",
                "export/DEFAULT_GROUP/mail.yaml", "a:\n\tb: 1\n", "export/.DS_Store", "")));
        assertThat(shown("#recognized")).contains("Import format: Nacos. Detected by:",
                "The top-level folder “export”");
        push("Invalid 2");
        assertThat(browser.rows("#entries")).hasSize(2);

        push("Preview again", Map.of("encoding", "windows-1252"));
        assertThat(browser.page().select("#encoding").val()).isEqualTo("windows-1252");
        assertThat(browser.rows("#entries")).extracting(row -> row.get(1)).containsExactly("Invalid",
                "Differs", "New", "Ignored");
        assertThat(shown("#entries")).contains("line 2:", "YAML windows-1252", "data id cart.yaml");
        assertThat(stored("/configs/orders")).contains("a: 1");
        push("Import up to 2 items", Map.of("skipMalformed", "true", "conflict", "NEW_VERSION"));

        assertThat(browser.notice()).isEqualTo("Created 1 item, updated 1, skipped 1.");
        assertThat(stored("/configs/cart")).contains("café");
        open("/configs?q=cart.yaml");
        assertThat(shown("#items")).contains("cart.yaml · DEFAULT_GROUP").doesNotContain("orders");
    }

    @Test
    void showsEachDifferenceAndReplacesNothingWithoutAChoice() throws IOException {
        upload(zip(Map.of("orders.yml", "a: 2\nkey: '{secret}hunter2'\n", "large.txt", "x\n".repeat(300_000))));

        assertThat(shown("#difference-orders[open] .diff del")).isEqualTo("a: 1");
        assertThat(shown("#difference-orders .diff ins")).isEqualTo("a: 2 key: \"{cipher}***\"");
        assertThat(browser.page().select("[name=conflict][checked], [name=conflict]:not([required])")).isEmpty();
        push("Show the changes to large");
        assertThat(shown("#difference-large[open] summary")).contains("300,000 lines added");
        push("Import up to 2 items");

        assertThat(browser.status()).isEqualTo(409);
        assertThat(stored("/configs/orders")).contains("a: 1");
    }

    @Test
    void copiesNoVersionThatThePreviewDidNotShow() {
        String source = namespace;
        namespace = "copy-of-" + source;
        create(namespace);
        open("/imports/preview?copy=" + source);
        namespace = source;
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'a: 3'}");

        push("Copy 1 item");

        assertThat(browser.status()).isEqualTo(409);
        assertThat(shown(".diff ins")).startsWith("a: 3");
    }

    @Test
    void replacesNoVersionThatThePreviewDidNotShow() throws IOException {
        upload(zip(Map.of("orders.yml", "a: 2\n")));
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'a: 3'}");
        push("Import up to 1 item", Map.of("comment", "moved"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(browser.page().select("#comment").val()).isEqualTo("moved");
        assertThat(stored("/configs/orders")).contains("a: 3");
    }

    @Test
    void importsNothingWithSettingsThatWereNotPreviewed() throws IOException {
        upload(zip(Map.of("orders.yml", "a: 2\n")));
        push("Import up to 1 item", Map.of("encoding", "windows-1252"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(stored("/configs/orders")).contains("a: 1");
    }

    @Test
    void carriesMoreThanOtherFormsMayHoldForItsSessionOnly() throws IOException {
        byte[] noise = new byte[3100 * 1024];
        new Random(1).nextBytes(noise);
        upload(zip(Map.of("cart.yml", "a: 2\n", ".DS_Store", new String(noise, StandardCharsets.ISO_8859_1))));
        String carried = browser.page().select("[name=carried]").val();
        push("Import 1 item");
        assertThat(shown(".notice")).startsWith("Created 1 item");
        assertThat(stored("/configs/cart")).contains("a: 2");

        browser = newBrowser();
        signInAsAdmin();
        upload(zip(Map.of("orders.yml", "a: 2\n")));
        push("Preview again", Map.of("carried", carried));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(shown(".notice")).endsWith("Choose the file again.");
    }

    @Test
    void makesAChangeSetWhereReviewIsRequired() throws IOException {
        requireApprovals(1);
        signInAsEditorOf("orders");
        upload(zip(Map.of("orders.yml", "a: 2\n")));
        assertThat(offered()).noneMatch(button -> button.startsWith("Import"));
        push("Create change set", Map.of("conflict", "NEW_VERSION"));

        assertThat(shown(".diff ins")).isEqualTo("a: 2");
        assertThat(offered()).contains("Ask for review");
    }

    @Test
    void saysWhatToDoWithMoreThanAChangeSetHolds() throws IOException {
        requireApprovals(1);
        upload(zip(IntStream.rangeClosed(0, 200).boxed()
                .collect(Collectors.toMap(i -> "item" + i + ".yml", _ -> "a: 1\n"))));
        push("Next page");

        assertThat(shown(".pager")).startsWith("101 to 200 of 201");
        assertThat(shown(".band")).contains("Import the files in parts");
        assertThat(offered()).doesNotContain("Create change set");
    }

    @Test
    void copiesAnotherNamespaceAtOnceOrForReview() {
        String source = namespace;
        namespace = "copy-of-" + source;
        create(namespace);
        open("/imports");
        push("Preview the copy", Map.of("copy", source));
        push("Copy 1 item");
        assertThat(stored("/configs/orders")).contains("a: 1");

        namespace = "reviewed-" + source;
        requireApprovals(1);
        open("/imports/preview?copy=" + source);
        push("Create change set");
        assertThat(shown("h1")).isEqualTo("From " + source + " #1");
    }

    @Test
    void saysWhyAFileIsNotTaken() {
        upload(new byte[0]);
        assertThat(browser.status()).isEqualTo(400);
        assertThat(shown(".notice")).isEqualTo("Choose files or a folder.");

        upload(new byte[]{0x1f, (byte) 0x8b, 8, 0});
        assertThat(browser.status()).isEqualTo(400);
        assertThat(shown(".notice")).contains("gzip");

        upload(new byte[8 * 1024 * 1024]);
        assertThat(browser.status()).isEqualTo(413);
        assertThat(shown(".notice")).contains("bin/roster config import");
    }

    @Test
    void takesNoFileWithoutTheTokenOfThePage() {
        open("/imports");
        browser.page().select("form[enctype]").attr("action", browser.location());
        browser.upload(browser.button("Preview the import"), Map.of(), "archive", new byte[1]);

        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void letsReadersOnlyExport() {
        signInAs("reader");
        open("/imports");
        assertThat(offered()).containsExactly("Download " + namespace + ".zip");
        browser.click("Download " + namespace + ".zip");
        assertThat(browser.header("Content-Disposition")).contains("attachment", namespace + ".zip");
        assertThat(browser.body()).startsWith("PK").contains("orders.y");

        open("/imports/preview?copy=default");
        assertThat(browser.status()).isEqualTo(403);
    }

    private void upload(byte[] file) {
        open("/imports");
        browser.upload(browser.button("Preview the import"), Map.of(), "archive", file);
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return bytes.toByteArray();
    }
}
