package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The right to read secrets after {@code login}. */
class LoginSecretsTest extends CommandTest {

    @BeforeEach
    void publishASecret() {
        admin().publish("orders", "yaml", "a: '{secret}hunter22'");
        variables.remove("ROSTER_CLI_TOKEN");
    }

    @Test
    void aHolderKeepsTheRightAndStillSeesMasks() {
        User holder = user("sam", "editor", true);
        input = "correct horse battery".getBytes(UTF_8);
        roster(0, "login --password-file=- --user=" + holder.name);

        assertThat(roster(0, "config get orders --secrets=plain")).contains("hunter22");
        for (String command : new String[]{"config set orders b=1", "config get orders", "config history orders",
                "config explain orders a", "config rollback orders --to=1"}) {
            assertThat(roster(0, command) + roster(0, command + " --output=json")).as(command)
                    .doesNotContain("hunter22");
        }
    }

    @Test
    void anAdminGivesTheRightToAnApplicationWithoutHoldingIt() {
        input = adminPassword().getBytes(UTF_8);
        roster(0, "login --password-file=- --user=admin");

        roster(0, "app orders --secrets --file=./orders.token");

        assertThat(roster(1, "config get orders --secrets=plain")).contains("login --secrets");
        assertThat(roster(0, "config get orders --secrets=plain --token-file=./orders.token")).contains("hunter22");
    }

    @Test
    void anAdminsLoginWithSecretsCoversEveryNamespace() {
        input = adminPassword().getBytes(UTF_8);
        roster(0, "login --password-file=- --user=admin --secrets --namespace=another");

        assertThat(roster(0, "config get orders --secrets=plain --namespace=" + namespace)).contains("hunter22");
    }
}
