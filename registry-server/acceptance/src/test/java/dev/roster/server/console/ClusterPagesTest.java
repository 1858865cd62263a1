package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Lineage;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class ClusterPagesTest extends ConsoleTest {

    @Autowired
    private Store store;

    @Test
    void tellsAReaderWhetherAMemberMayFailAndOffersNothing() {
        browser.signIn(user("cluster-reader", "reader")).open("/console/cluster");

        assertThat(shown())
                .contains("1 of 1 voting member is reachable. If it fails, Roster is down.", "Leader", "Overdue")
                .doesNotContain("Add member", "Back up", "Download", "Restore", "No metrics reported");
        for (String page : List.of("backup", "restore", "leases", "members?do=add")) {
            browser.open("/console/cluster/" + page);
            assertThat(browser.status()).as(page).isEqualTo(403);
        }
    }

    @Test
    void addsAMemberSaysHowToStartItAndRemovesIt() {
        signInAsAdmin().open("/console/cluster");
        browser.click("Add member…");
        browser.press(browser.button("Add member"), Map.of("member", "Member 2"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#member").val()).isEqualTo("Member 2");

        browser.press(browser.button("Add member"), Map.of("member", "member-2"));
        String added = shown();
        browser.click("Remove…");
        browser.press(browser.button("Remove member"), Map.of());

        assertThat(added).contains("roster.cluster.member=member-2").doesNotContain("Make voter…");
        assertThat(browser.rows("#members")).hasSize(1);
        assertThat(shown()).doesNotContain("Remove…");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(browser.open("/console/audit?what=cluster")
                .select(".changes").eachText()).contains("member member-2 none → learner"));
    }

    @Test
    void offersNoReleaseWhileNoLeaseIsHeldBack() {
        signInAsAdmin().open("/console/cluster/leases");

        assertThat(shown()).contains("Self-preservation is not active");
        assertThat(browser.page().select("main button")).isEmpty();
    }

    @Test
    void saysHowToSetUpAReceiverOfNotifications() {
        signInAsAdmin().open("/console/cluster/notifications");

        assertThat(shown()).contains("No receivers are configured", "roster.notifications.receivers");
    }

    @Test
    void restoresABackupAfterSayingWhatItHolds() throws Exception {
        signInAsAdmin().open("/console/cluster");
        byte[] backup = Downloads.save(browser, "Download a backup");
        publish("later", "a: 1\n");
        await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(browser.open("/console/cluster").select("#backups").text())
                        .contains("The last backup was taken"));

        upload(backup);
        List<String> items = browser.rows("main").stream().filter(row -> row.contains("Items")).findFirst()
                .orElseThrow();
        assertThat(items.get(1)).isNotEqualTo(items.get(2));
        assertThat(keptFiles()).isEmpty();
        restore(backup, "yes");
        assertThat(browser.status()).isEqualTo(400);
        assertThat(send(here("/configs/later")).statusCode()).isEqualTo(200);
        try {
            restore(backup, "replace-everything");

            assertThat(browser.page().text()).contains("The state before it is saved as");
            assertThat(browser.location()).isEqualTo("/console/audit?what=cluster");
            assertThat(browser.open("/console/ns/default/activity").text()).contains("A backup was restored");
        } finally {
            // The other tests of this server expect version numbers that begin with 1.
            Outcome.await(AuditContext.outside(() -> store
                    .commit(Txn.of(new Operation.DeleteKeys(RestoreMark.KEY), new Operation.DeleteKeys(Lineage.KEY)))));
        }
        assertThat(send(here("/configs/later")).statusCode()).isEqualTo(404);
        assertThat(keptFiles()).isEmpty();
    }

    @Test
    void restoresNoOtherFileThanTheOneThatWasShown() throws Exception {
        signInAsAdmin().open("/console/cluster");
        byte[] backup = Downloads.save(browser, "Download a backup");
        browser = newBrowser().signIn(user("newer-admin", "admin"));
        browser.open("/console/cluster");
        upload(Downloads.save(browser, "Download a backup"));
        String checked = shown();

        restore(backup, "replace-everything");
        int status = browser.status();
        String warned = shown();
        restore(new byte[5 << 20], "replace-everything");
        int deleted = send(asAdmin("/api/v1/users/newer-admin").DELETE()).statusCode();

        assertThat(status).isEqualTo(409);
        assertThat(checked).doesNotContain("The backup has no user");
        assertThat(warned).contains("not the file that you checked", "The backup has no user newer-admin");
        assertThat(shown()).as("larger than other forms may be").contains("is not a Roster backup");
        assertThat(deleted).as("nothing was restored").isEqualTo(204);
        assertThat(keptFiles()).isEmpty();
    }

    @Test
    void takesLargeFilesAndKeepsNoneThatIsNoBackup() throws IOException {
        signInAsAdmin().open("/console/cluster");

        upload(new byte[0]);
        assertThat(shown()).contains("The upload is missing or incomplete");
        upload(new byte[20 << 20]);

        assertThat(shown()).contains("cannot be restored", "is not a Roster backup");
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
        browser.upload(browser.button("Check file"), Map.of(), "file", file);
    }

    private void restore(byte[] file, String confirmation) {
        browser.upload(browser.button("Restore"), Map.of("confirm", confirmation), "file", file);
    }

    private static List<Path> keptFiles() throws IOException {
        try (Stream<Path> files = Files.walk(dataDirectory())) {
            return files.filter(file -> file.toString().endsWith(".backup")
                    && !file.getFileName().toString().startsWith("before-restore-")).toList();
        }
    }

    private String shown() {
        return browser.page().select("main").text();
    }
}
