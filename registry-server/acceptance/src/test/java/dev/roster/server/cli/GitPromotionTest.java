package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GitPromotionTest extends GitCommandTest {
    private final String staging = namespace + "-stage";
    private final String promote = "config promote --from=" + staging;

    @BeforeEach
    void twoEnvironments() {
        host.commit(Map.of("live/orders.yml", "# Ours\na: 1\nurl: live\n", "live/old.yml", "a: 1\n"));
        follow("'folder': 'live', ");
        admin().in(staging).publish("orders", "yaml", "a: 2\nurl: stage\n");
        admin().in(staging).publish("stock", "properties", "b=1\n");
        checkOut();
    }

    @Test
    void aBranchOnceMergedLeavesNothingToPromote() {
        String all = promote + " orders --property=a --item=stock --item=old";
        assertThat(roster(1, all)).contains("--branch=", "--to-folder=");
        assertThat(roster(0, all + " --branch=next --preview")).contains("Preview only");
        assertThat(roster(1, all + " --branch=main")).contains("a new branch");
        roster(1, all + " --branch=a..b");
        String head = host.commit(Map.of("live/old.yml", "a: 2\n"));

        assertThat(roster(0, all + " --branch=next")).contains("live/old.yml, live/orders.yml, live/stock.properties");
        roster(0, all + " --branch=next");
        assertThat(roster(1, promote + " --item=orders --branch=next")).contains("exists, and has other files");
        assertThat(host.head()).isEqualTo(head);
        assertThat(admin().read("/change-sets").get("items")).isEmpty();

        git("pull", "-q", "--ff-only", "origin", "next");
        git("push", "-q", "origin", "main");
        roster(0, "git wait " + host.head());
        assertThat(admin().content("orders")).isEqualTo("# Ours\na: 2\nurl: live\n");
        assertThat(roster(0, all + " --branch=again")).contains("Nothing to promote");
    }

    @Test
    void aReaderWritesIntoACheckoutWhatTheBranchWouldHave() throws IOException {
        String all = promote + " --item=orders --item=stock --item=old";
        roster(0, all + " --branch=next");
        become(user("job", "reader", false));
        roster(1, all + " --branch=other");

        write("repo/live/orders.yml", "mine: 1\n");
        assertThat(roster(3, all + " --to-folder=./repo")).contains("Nothing was written");
        assertThat(folder.resolve("repo/live/old.yml")).exists();
        git("checkout", ".");
        roster(0, all + " --to-folder=./repo");
        roster(0, all + " --to-folder=./repo/live");

        git("add", "-A");
        git("fetch", "-q");
        assertThat(git("diff", "--cached", "origin/next")).isEmpty();
    }

    @Test
    void noSecretGetsIntoAFileAndTheMissingOnesAreNamed() throws IOException {
        become(user("keyholder", "admin", true));
        input = "sesame-1".getBytes(StandardCharsets.UTF_8);
        roster(0, "secrets set mail/api key --namespace=" + staging);
        admin().in(staging).publish("mail", "yaml", "key: \"{roster}mail/api#key\"\npin: \"{secret}sesame-2\"\n");
        admin().in(staging).publish("db", "yaml", "password: sesame-3\n");

        assertThat(roster(1, promote + " --item=mail --include-secrets --to-folder=./repo"))
                .contains("no secret into a file");
        assertThat(roster(1, promote + " --item=db --branch=next")).contains("no secret into a file");
        assertThat(roster(0, promote + " --item=mail --to-folder=./repo")).contains("pin is left out",
                "{roster}mail/api#key is not set");

        assertThat(folder.resolve("repo/live/mail.yml")).hasContent("key: \"{roster}mail/api#key\"");
        assertThat(git("status", "--short") + git("ls-remote")).doesNotContain("db.yml", "next");
    }

    @Test
    void whereEditsArePushedAChangeSetIsCreatedOnlyIfItCanBe() {
        admin().ok("DELETE", "/git", "");
        follow("'folder': 'live', 'edits': 'commit', 'exclude': ['*.properties'], ");

        assertThat(roster(1, promote + " --item=stock")).contains("leave out the file stock.properties");
        assertThat(roster(0, promote + " --item=orders")).contains("Created change set 1");
        roster(0, "change publish 1");
    }
}
