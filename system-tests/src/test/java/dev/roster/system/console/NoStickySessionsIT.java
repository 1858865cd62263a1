package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import dev.roster.api.config.ConfigItem;
import dev.roster.client.Consistency;
import dev.roster.system.Tools;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A person uses the console in Chromium through nginx, which sends each request to the next of three members. */
@Isolated
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class NoStickySessionsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String SESSION = "ROSTER_CONSOLE";
    private static final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    static Path directory;

    private static Chromium chromium;
    private static RosterCluster cluster;
    private static Nginx nginx;

    private ConsoleBrowser console;
    private Page page;
    private int version;

    /** Version numbers jump after the restore of another test. */
    private long skipped;
    private int sentAgain;

    @BeforeAll
    static void start() throws IOException {
        Path program = Tools.require("nginx");
        opened.add(chromium = new Chromium());
        opened.add(cluster = RosterCluster.start(3,
                member -> member.property("server.forward-headers-strategy", "native").startTimeout(PATIENCE)));
        opened.add(nginx = new Nginx(program, directory, cluster.addresses()));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    @BeforeEach
    void signIn() {
        cluster.members().stream().filter(member -> !member.isRunning()).forEach(RosterProcess::start);
        cluster.members().forEach(RosterProcess::awaitReady);
        console = chromium.window(nginx.address(), true);
        page = console.page();
        // The first page of a member that has just started is slow on a busy machine.
        page.setDefaultTimeout((double) PATIENCE.toMillis());
        console.signIn("admin", cluster.adminPassword());
    }

    @AfterEach
    void closeWindow() {
        console.close();
    }

    @Test
    void publishesWhileEveryMemberIsReplacedAndThenSignsOutOfAll() throws Exception {
        String session = cookie(SESSION);
        console.publish("bank", true, text(++version), "first");
        skipped = cluster.client().withConsistency(Consistency.LINEARIZABLE).configs().get("bank").version() - version;
        for (RosterProcess member : cluster.members()) {
            type();
            member.stop();
            cluster.awaitLeader();
            publish();
            member.start();
            do {
                type();
                publish();
            } while (!member.isReady());
        }
        console.screenshot("no-sticky-sessions");

        System.out.printf("%d versions published in %d requests; %d forms were sent again%n", version,
                nginx.requests().size(), sentAgain);
        assertThat(cookie(SESSION)).isEqualTo(session);
        assertThat(nginx.requests()).noneMatch(request -> request.matches("\\S+ \\S+ 50[024] .*"));
        String cookies = cookies();
        for (URI member : cluster.addresses()) {
            assertThat(nginx.requests())
                    .anyMatch(request -> request.startsWith("POST") && request.endsWith(member.getAuthority()));
            assertThat(status(member, cookies)).isEqualTo(200);
        }
        page.locator("form[action$='/sign-out'] button").first().dispatchEvent("click");
        assertThat(console.field("Password")).isVisible();
        for (URI member : cluster.addresses()) {
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(status(member, cookies)).isEqualTo(302));
        }
    }

    @Test
    void finishesAFormOnAMemberThatIsStopping() throws IOException {
        RosterProcess member = cluster.followers().getFirst();
        console.open("/console/groups");
        String token = page.locator("main [name=_csrf]").first().inputValue();
        try (Socket socket = new Socket(member.address().getHost(), member.address().getPort())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            OutputStream out = socket.getOutputStream();
            out.write(("POST /console/groups HTTP/1.1\r\nHost: localhost\r\nCookie: " + cookies()
                    + "\r\nContent-Type: application/x-www-form-urlencoded\r\nTransfer-Encoding: chunked"
                    + "\r\nExpect: 100-continue\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readNBytes(25), UTF_8)).startsWith("HTTP/1.1 100 ");
            chunk(out, "_csrf=" + URLEncoder.encode(token, UTF_8) + "&name=late&role=READER&padding=");
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(member::stop);
            await("the port is closed").atMost(PATIENCE).until(() -> {
                chunk(out, "x");
                return !accepts(member.address());
            });
            chunk(out, "");

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8)).startsWith("HTTP/1.1 302 ")
                    .contains("/console/groups\r\n");
            stopped.join();
        }
        console.open("/console/groups");
        assertThat(console.row("late")).isVisible();
    }

    @Test
    void showsTheClusterWithoutAQuorum() {
        cluster.members().stream().skip(1).forEach(RosterProcess::kill);
        await().atMost(PATIENCE).until(() -> !cluster.members().getFirst().isReady());

        assertThat(console.open("/console/cluster").status()).isEqualTo(200);

        assertThat(console.main()).containsText("1 of 3 voting members");
        console.screenshot("no-quorum");
    }

    @Test
    void importsAnArchiveAndRestoresABackupThatHasNoSecretOfTheBrowser() throws IOException {
        console.open("/console/ns/default/imports");
        page.locator("#archive").setInputFiles(new FilePayload("shop.zip", "application/zip", zip("shop.yml")));
        console.press("Preview the import");
        console.press("New 1");
        console.screenshot("import-through-nginx");
        console.press("Import 1 item");
        assertThat(page.locator("main > .notice.done")).containsText("Created 1 item");
        assertThat(console.row("shop")).isVisible();
        console.open("/console/tokens");
        page.locator("#description").fill("pipeline");
        page.locator("#password").fill(cluster.adminPassword());
        console.click(page.locator("form:has(#description) button"));
        List<String> secrets = List.of(cookie(SESSION), page.locator("#secret").inputValue());

        console.open("/console/cluster");
        Download download = page.waitForDownload(() -> console.follow("Download a backup"));
        Path backup = directory.resolve("roster.backup");
        download.saveAs(backup);
        assertHoldNoSecret(secrets, List.of(backup), "pipeline");
        for (RosterProcess member : cluster.members()) {
            try (Stream<Path> files = Files.walk(member.dataDirectory())) {
                assertHoldNoSecret(secrets, files.filter(Files::isRegularFile).toList(), "pipeline");
            }
        }

        page.locator("#file").setInputFiles(backup);
        console.press("Check file");
        page.locator("#file").setInputFiles(backup);
        page.locator("#confirm").fill("replace-everything");
        console.screenshot("restore-through-nginx");
        console.press("Restore");
        assertThat(page.locator("body")).containsText("The state before it is saved as");
        assertThat(page).hasURL("/console/audit?what=cluster");
    }

    /** @param stored a text that the files do hold, which shows that they can be searched */
    private static void assertHoldNoSecret(List<String> secrets, List<Path> files, String stored) throws IOException {
        boolean isFound = false;
        for (Path file : files) {
            String content = new String(Files.readAllBytes(file), ISO_8859_1);
            isFound |= content.contains(stored);
            assertThat(secrets.stream().filter(content::contains)).as("secrets in %s", file).isEmpty();
            // The test never sees the token of the session, but all tokens begin alike.
            assertThat(content.contains("rst_")).as("a token in %s", file).isFalse();
        }
        assertThat(isFound).as("'%s' in %s", stored, files).isTrue();
    }

    private void type() {
        console.edit("bank", false, text(++version), "change " + version);
    }

    /** A member that is still starting returns the form, and the person sends it again. */
    private void publish() {
        do {
            console.press("Check and compare");
        } while (isBackInTheEditor());
        console.click(page.locator("#go-PUBLISH"));
        while (console.button("Send it again").isVisible()) {
            assertThat(console.field("Your text")).hasValue(text(version));
            sentAgain++;
            console.press("Send it again");
        }
        assertThat(page.locator("main > .notice.done")).containsText("ersion " + (skipped + version));
        assertThat(console.main()).containsText(text(version).strip());
        assertThat(cluster.client().withConsistency(Consistency.LINEARIZABLE).configs().get("bank"))
                .extracting(ConfigItem::version, ConfigItem::content).containsExactly(skipped + version, text(version));
    }

    private boolean isBackInTheEditor() {
        boolean wasReturned = false;
        while (console.button("Back to the editor").isVisible()) {
            wasReturned = true;
            sentAgain++;
            console.press("Back to the editor");
        }
        assertThat(console.editor()).hasValue(text(version));
        return wasReturned;
    }

    private static String text(int version) {
        return "timeout: " + version + "s\n";
    }

    private String cookie(String name) {
        return page.context().cookies().stream().filter(cookie -> cookie.name.equals(name)).findFirst()
                .orElseThrow().value;
    }

    private String cookies() {
        return page.context().cookies().stream().map(cookie -> cookie.name + "=" + cookie.value)
                .collect(Collectors.joining("; "));
    }

    private static int status(URI member, String cookies) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(member.resolve("/console/account")).header("Cookie", cookies)
                    .timeout(PATIENCE).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private static void chunk(OutputStream out, String text) throws IOException {
        out.write((Integer.toHexString(text.length()) + "\r\n" + text + "\r\n").getBytes(UTF_8));
    }

    private static boolean accepts(URI member) {
        try (Socket socket = new Socket(member.getHost(), member.getPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static byte[] zip(String file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(file));
            zip.write(text(1).getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
