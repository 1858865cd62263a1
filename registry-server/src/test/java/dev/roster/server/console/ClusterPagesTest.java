package dev.roster.server.console;

import dev.roster.console.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ClusterPagesTest extends ConsoleTest {

    @Test
    void tellsAReaderWhetherAMemberMayFailAndOffersNothing() {
        browser.signIn(user("cluster-reader", "reader")).open("/console/cluster");

        assertThat(shown()).contains("1 of 1 voting member answers. If it fails, Roster stops.", "Leads", "Overdue")
                .doesNotContain("Add a member", "Back up", "Download", "Restore", "has not told");
        for (String page : List.of("backup", "restore", "leases", "members?do=add")) {
            browser.open("/console/cluster/" + page);
            assertThat(browser.status()).as(page).isEqualTo(403);
        }
    }

    @Test
    void addsAMemberSaysHowToStartItAndRemovesIt() {
        signInAsAdmin().open("/console/cluster");
        browser.click("Add a member…");
        browser.press(browser.button("Add the member"), Map.of("member", "Member 2"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#member").val()).isEqualTo("Member 2");

        browser.press(browser.button("Add the member"), Map.of("member", "member-2"));
        String added = shown();
        browser.click("Remove…");
        browser.press(browser.button("Remove the member"), Map.of());

        assertThat(added).contains("roster.cluster.member=member-2").doesNotContain("Give it a vote…");
        assertThat(browser.rows("#members")).hasSize(1);
        assertThat(shown()).doesNotContain("Remove…");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(browser.open("/console/audit?what=cluster")
                .select(".changes").eachText()).contains("member member-2 none → learner"));
    }

    @Test
    void offersNoReleaseWhileNoLeaseIsHeldBack() {
        signInAsAdmin().open("/console/cluster/leases");

        assertThat(shown()).contains("No lease is held back");
        assertThat(browser.page().select("main button")).isEmpty();
    }

    @Test
    void saysHowToSetUpAReceiverOfNotifications() {
        signInAsAdmin().open("/console/cluster/notifications");

        assertThat(shown()).contains("No receiver is set up", "roster.notifications.receivers");
    }

    @Test
    void restoresABackupAfterSayingWhatItHolds() throws Exception {
        signInAsAdmin().open("/console/cluster");
        byte[] backup = Downloads.save(browser, "Download a backup");
        publish("later", "a: 1\n");
        await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(browser.open("/console/cluster").select("#backups").text())
                        .contains("The last one is"));

        upload(backup);
        List<String> items = browser.rows("main").stream().filter(row -> row.contains("Items")).findFirst()
                .orElseThrow();
        assertThat(items.get(1)).isNotEqualTo(items.get(2));
        browser.press(browser.button("Replace everything"), Map.of("confirm", "yes"));
        assertThat(send(here("/configs/later")).statusCode()).isEqualTo(200);
        browser.press(browser.button("Replace everything"), Map.of("confirm", "replace-everything"));

        assertThat(browser.notice()).endsWith("was restored.");
        assertThat(send(here("/configs/later")).statusCode()).isEqualTo(404);
        assertThat(keptFiles()).isEmpty();
    }

    @Test
    void restoresNoOtherFileThanTheOneThatWasShown() throws Exception {
        signInAsAdmin().open("/console/cluster");
        byte[] backup = Downloads.save(browser, "Download a backup");
        upload(backup);
        Browser first = browser;
        browser = newBrowser().signIn(user("newer-admin", "admin"));
        browser.open("/console/cluster/restore");
        upload(backup);

        first.press(first.button("Replace everything"), Map.of("confirm", "replace-everything"));
        String warned = shown();
        List<Path> kept = keptFiles();
        browser.press(browser.button("Discard the file"), Map.of());
        send(asAdmin("/api/v1/users/newer-admin").DELETE());

        assertThat(first.status()).isEqualTo(409);
        assertThat(warned).contains("The file has no user newer-admin");
        assertThat(kept).hasSize(1);
        assertThat(keptFiles()).isEmpty();
    }

    @Test
    void takesLargeFilesAndKeepsNoneThatIsNoBackup() throws IOException {
        signInAsAdmin().open("/console/cluster");

        upload(new byte[0]);
        assertThat(shown()).contains("No whole file has arrived");
        upload(new byte[20 << 20]);

        assertThat(shown()).contains("cannot be restored", "is not a backup of Roster");
        assertThat(keptFiles()).isEmpty();
    }

    @Test
    void takesNoFileFromWhoIsNoAdminAnyMore() throws IOException {
        browser.signIn(user("former-admin", "admin")).open("/console/cluster");
        send(json(asAdmin("/api/v1/users/former-admin"), "PUT", "{\"role\":\"editor\"}"));

        upload(new byte[100]);

        assertThat(browser.status()).isEqualTo(403);
        assertThat(keptFiles()).isEmpty();
    }

    private void upload(byte[] file) {
        browser.upload(browser.button("Check the file"), Map.of(), "file", file);
    }

    private static List<Path> keptFiles() throws IOException {
        try (Stream<Path> files = Files.walk(dataDirectory())) {
            return files.filter(file -> file.toString().endsWith(".backup")).toList();
        }
    }

    private String shown() {
        return browser.page().select("main").text();
    }
}
