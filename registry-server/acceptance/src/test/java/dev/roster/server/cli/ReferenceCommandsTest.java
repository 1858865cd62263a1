package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.StubVault;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReferenceCommandsTest extends CommandTest {
    private static final String REFERENCE = "{vault}shop/db#password";
    private static final String TEXT = "password: '" + REFERENCE + "'\nsize: 1\n";

    @AutoClose
    private final StubVault vault = new StubVault();

    @BeforeEach
    void bind() {
        admin().ok("PUT", "/secret-stores/vault", vault.binding());
        become(user("ann", "editor", true));
    }

    @Test
    void listsTheStatesAndFailsWithTheStore() {
        admin().publish("orders", "yaml", TEXT);
        assertThat(roster(0, "secrets references")).contains("orders", REFERENCE, "current");
        roster(1, "secrets references --item=ordres");
        roster(1, "secrets refresh aws");

        vault.sealed = true;
        refreshUntil("/secret-references", "sealed");
        assertThat(roster(1, "secrets references --item=orders")).contains("stale", "sealed since");
        assertThat(json(0, "secrets references --namespace=" + namespace + "-other")).isEmpty();
        roster(0, "config set orders --remove=password");
        roster(0, "secrets references");
    }

    @Test
    void listsTheStoresAndFailsBeforeACredentialExpires() {
        become(admin());
        assertThat(roster(0, "secrets stores")).contains("vault", "CREDENTIAL EXPIRES");

        vault.tokenTtl = 3600;
        admin().publish("orders", "yaml", TEXT);
        refreshUntil("/secret-stores", "credentialExpiresAt");

        assertThat(roster(1, "secrets stores")).containsPattern("vault +1 +20\\d\\d-");
    }

    @Test
    void aPlainFileKeepsItsReferencesThroughARotation() throws IOException {
        String text = TEXT + "key: \"{secret}hunter2\"\n";
        write("orders.yaml", text);
        roster(0, "config publish ./orders.yaml");
        roster(0, "config get orders --secrets=plain --file=./orders.yaml --overwrite");
        assertThat(folder.resolve("orders.yaml")).hasContent(text);

        rotate();
        assertThat(roster(0, "activity")).contains("rotated " + REFERENCE);
        roster(0, "config diff ./orders.yaml --exit-code");
        assertThat(roster(0, "config publish ./orders.yaml")).contains("unchanged");
        write("orders.yaml", text.replace("size: 1", "size: 2"));
        assertThat(roster(0, "config publish ./orders.yaml")).doesNotContain("warning");
        roster(0, "config set orders size=3");
        variables.put("EDITOR", "sed -i /^size/s/3/4/");
        roster(0, "config edit orders");
        assertThat(roster(0, "config get orders --secrets=masked")).contains(REFERENCE, "size: 4", "{cipher}***");
        assertThat(roster(0, "config explain orders")).contains(REFERENCE, "{cipher}***");
    }

    @Test
    void aRedirectedValueIsNeitherPrintedNorPublished() throws IOException {
        admin().publish("orders", "yaml", TEXT);
        write("orders.yaml", roster(0, "config get orders --secrets=plain"));
        assertThat(Files.readString(folder.resolve("orders.yaml"))).contains("first-value");
        roster(0, "config diff ./orders.yaml --exit-code");

        rotate();
        assertThat(roster(3, "config diff ./orders.yaml --exit-code")).doesNotContain("first-value");
        assertThat(roster(1, "config publish ./orders.yaml --force")).contains("in place of the reference")
                .doesNotContain("first-value");
    }

    @Test
    void aReferenceInPlaceOfASecretIsNoPlainText() throws IOException {
        admin().publish("orders", "yaml", "db.password: '{secret}hunter2'\nsize: 1\n");
        write("orders.yaml", TEXT);

        roster(0, "config check ./orders.yaml --strict");
        assertThat(roster(0, "config diff ./orders.yaml")).contains("+password=" + REFERENCE);
    }

    @Test
    void promotesTheReference() {
        User staging = admin().in(namespace + "-staging");
        staging.ok("PUT", "/secret-stores/vault", vault.binding());
        staging.publish("orders", "yaml", TEXT);
        admin().publish("orders", "yaml", "size: 2\n");

        assertThat(roster(0, "config promote --item=orders --from=" + namespace + "-staging"))
                .doesNotContain("first-value");
        roster(0, "change publish 1");
        assertThat(roster(0, "config get orders")).contains(REFERENCE);
    }

    @Test
    void aProgramGetsTheValueAsItIs() throws IOException {
        vault.password = "a${size}b";
        admin().publish("orders", "yaml", TEXT);
        write("program.sh", "printf %s \"$PASSWORD\" > \"$1\"");

        roster(0, "run --application=orders --env=PASSWORD -- sh ./program.sh ./seen");

        assertThat(folder.resolve("seen")).hasContent("a${size}b");
    }

    private void rotate() {
        vault.password = "second-value";
        refreshUntil("/activity", "rotated");
        assertThat(roster(0, "config get orders --secrets=plain")).contains("second-value");
    }

    private void refreshUntil(String path, String expected) {
        roster(0, "secrets refresh vault");
        await().atMost(Duration.ofSeconds(30)).until(() -> admin().read(path).toString().contains(expected));
    }
}
