package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** A denial names what is missing, and advises only what helps. */
class DenialPagesTest extends ChangesTest {

    @Test
    void anOwnerWhoImportsTheSharedItemLearnsWhichFileIsTheirs() throws IOException {
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"owner\",\"name\":\"orders\"}"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("application-prod.yml"));
            zip.write("a: 1".getBytes(StandardCharsets.UTF_8));
        }
        open("/imports");

        browser.upload(browser.button("Preview the import"), Map.of(), "archive", bytes.toByteArray());

        assertThat(shown(".refusal"))
                .startsWith("You need the role Editor on the item application-prod in the environment " + namespace)
                .contains("shared by all applications", "named after").doesNotContainIgnoringCase("sign in again");
    }

    @Test
    void retiringAnApplicationThatIsNotHereIsNoError() {
        signInAsAdmin();
        open("/applications/never-onboarded");

        browser.click("Retire…");

        assertThat(browser.status()).isEqualTo(200);
        assertThat(shown("main")).contains("There is nothing to retire");
    }

    @Test
    void signingInAgainIsAdvisedOnlyAfterTheRoleWasRaised() {
        String name = user(namespace + "-reader", "reader");
        browser.signIn(name);
        assertThat(browser.open("/console/audit").text()).contains("Access denied")
                .doesNotContainIgnoringCase("sign in again");

        send(json(asAdmin("/api/v1/users/" + name), "PUT", "{\"role\":\"editor\"}"));

        for (String page : List.of("/editor?item=orders", "/configs", "/activity")) {
            open(page);
            assertThat(shown("main")).containsOnlyOnce("Sign in again");
        }
    }
}
