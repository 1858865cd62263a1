package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** A file is replaced by an older copy, as by {@code git checkout}, while its note stays. */
class RestoredFileTest extends CommandTest {
    private static final String PUBLISH = "config publish ./orders.yaml";

    private String fetch(String options) throws IOException {
        roster(0, "config get orders --file=./orders.yaml --overwrite" + options);
        return Files.readString(folder.resolve("orders.yaml"));
    }

    /** Publishes and fetches each text, and returns the first as it was fetched. */
    private String fetchEach(String first, String... later) throws IOException {
        admin().publish("orders", "yaml", first);
        String fetched = fetch("");
        for (String text : later) {
            admin().publish("orders", "yaml", text);
            fetch("");
        }
        return fetched;
    }

    @Test
    void anOlderCopyIsRefusedAlsoAfterAnEdit() throws IOException {
        String old = fetchEach("a: 1\nb: 1\nkey: '{secret}hunter22'\n");
        User rita = user("rita", "editor", false);
        become(rita);
        roster(0, "config set orders b=2");
        become(admin());
        fetch("");

        for (String text : new String[]{old, old.replace("a: 1", "a: 5") + "c: 1\n", old.replace("\n", "\r\n")}) {
            write("orders.yaml", text);
            assertThat(roster(3, PUBLISH)).contains("version 2 by " + rita.name, "--base-version=2");
        }
        roster(3, "rollout start ./orders.yaml");
        assertThat(roster(1, "config check ./orders.yaml --strict")).contains("takes back version 2");
        assertThat(admin().masked("orders")).contains("b: 2");
        assertThat(roster(0, PUBLISH + " --force")).contains("takes back version 2");
    }

    @Test
    void anOlderCopyFromAnotherCheckoutIsRefused() throws IOException {
        admin().publish("orders", "yaml", "db:\n  size: 1\n");
        fetchEach("db:\n  size: 1\n  tls: true\n", "db:\n  size: 3\n  tls: true\n");

        write("orders.yaml", "db:\n  size: 7\nweb:\n  tls: true\n");
        assertThat(roster(3, PUBLISH)).contains("version 2 by admin");
        roster(0, PUBLISH + " --base-version=3");
    }

    @Test
    void anEditedCopyOfCompactJsonIsRefused() throws IOException {
        admin().publish("orders", "json", "{'a':1,'b':1}");
        admin().publish("orders", "json", "{'a':1,'b':2}");
        roster(0, "config get orders --file=./orders.json");

        write("orders.json", "{\"a\":5,\"b\":1}");
        roster(3, "config publish ./orders.json");
    }

    @Test
    void ordinaryEditsAreNotRefused() throws IOException {
        fetchEach("a: 1\nz: 1\n", "a: 1\nb: 1\nz: 1\n");
        // Changes what the last version has added, then removes what has always been there.
        for (String text : new String[]{"a: 1\nb: 2\nz: 1\n", "a: 2\nb: 2\nz: 1\n", "a: 2\nb: 2\n"}) {
            write("orders.yaml", text);
            assertThat(roster(0, PUBLISH)).doesNotContain("takes back");
        }
    }

    @Test
    void aPipelineMayRevertItsOwnPublications() throws IOException {
        fetchEach("a: 1\n");
        for (String text : new String[]{"a: 2\n", "a: 3\n"}) {
            write("orders.yaml", text);
            roster(0, PUBLISH);
        }
        fetch("");

        write("orders.yaml", "a: 1\n");
        assertThat(roster(0, PUBLISH)).contains("takes back version 2 by admin", "version 4: published");
    }

    @Test
    void anOwnPublicationDoesNotHideTheChangeBeforeIt() throws IOException {
        String old = fetchEach("a: 1\nb: 1\n", "a: 1\nb: 2\n");
        write("orders.yaml", "a: 2\nb: 2\n");
        roster(0, PUBLISH);

        write("orders.yaml", old);
        assertThat(roster(3, PUBLISH)).contains("version 2 by admin");
    }

    @Test
    void aCopyWithPlainSecretsDoesNotUndoARotation() throws IOException {
        become(user("eve", "editor", true));
        fetchEach("a: 1\nkey: '{secret}hunter22'\n");
        String old = fetch(" --secrets=plain");
        fetchEach("a: 1\nkey: '{secret}hunter33'\n");

        write("orders.yaml", old.replace("a: 1", "a: 2"));
        assertThat(roster(3, PUBLISH)).contains("takes back version 2").doesNotContain("hunter");
        write("orders.yaml", "a: 1\nkey: '{secret}hunter44'\n");
        roster(0, PUBLISH);
    }

    @Test
    void aCopyOfAPrunedVersionIsNotPublishedSilently() throws IOException {
        roster(0, "config retention --versions=2");
        String old = fetchEach("a: 1\n", "a: 2\n", "a: 3\n", "a: 4\n");
        assertThat(admin().status("GET", "/configs/orders/versions/1", "")).isEqualTo(404);

        write("orders.yaml", old);
        assertThat(roster(3, PUBLISH)).contains("copy of version 1");
        write("orders.yaml", old + "b: 1\n");
        assertThat(roster(0, PUBLISH)).contains("no longer in the history");
        write("orders.yaml", old + "b: 2\n");
        assertThat(roster(0, PUBLISH)).doesNotContain("history");
    }

    @Test
    void readsTheSecondFormatOfABaseRecord() throws IOException {
        admin().publish("orders", "yaml", "a: 1");
        admin().publish("orders", "yaml", "a: 2");
        write("orders.yaml", "a: 1");
        write(".orders.yaml.roster", """
                {"format":2,"bases":{"%s/orders":{"version":2,"publishedAt":%s,"ownAfter":1,"hashes":{"1":"00"}}}}"""
                .formatted(namespace, admin().read("/configs/orders").get("publishedAt")));

        assertThat(roster(0, PUBLISH)).contains("takes back version 2");
    }

    @Test
    void aCopyWithALaterOwnChangeIsRefused() throws IOException {
        fetchEach("t: 2\ndb:\n  pool: 5\n", "t: 2\ndb:\n  pool: 50\n", "t: 2\ndb:\n  pool: 50\ntls: true\n");
        write("orders.yaml", "t: 3\ndb:\n  pool: 50\ntls: true\n");
        roster(0, PUBLISH);

        write("orders.yaml", "t: 3\ndb:\n  pool: 5\ntls: true\nnew: 1\n");
        assertThat(roster(3, PUBLISH)).contains("version 2 by admin", "(db.pool)");
        write("orders.yaml", "t: 3\ndb:\n  pool: 50\n");
        assertThat(roster(3, PUBLISH)).contains("version 3 by admin", "(tls)");
        roster(0, PUBLISH + " --base-version=4");
    }

    @Test
    void takingBackAPartOfAVersionGivesAWarning() throws IOException {
        fetchEach("a: 1\n", "a: 2\nb: 1\nc: 1\n");
        write("orders.yaml", "a: 1\nb: 1\nc: 1\n");

        roster(1, "config check ./orders.yaml --strict");
        assertThat(roster(0, PUBLISH)).contains("warning: It takes back version 2 by admin", "(a)");
    }

    @Test
    void aCheckoutThatHasTheNewerChangesIsAccepted() throws IOException {
        fetchEach("a: 1\nb: 1\nold: 1\n");
        admin().publish("orders", "yaml", "a: 1\nb: 2\n");
        admin().publish("orders", "yaml", "a: 1\nb: 3\nc: 1\n");
        write("orders.yaml", "a: 2\nb: 3\nc: 1\nd: 1\n");

        roster(0, "config check ./orders.yaml --strict");
        assertThat(roster(0, PUBLISH)).contains("version 4: published").doesNotContain("warning");
    }

    @Test
    void aCheckoutThatLacksANewerChangeNamesIt() throws IOException {
        fetchEach("a: 1\nb: 1\n");
        User bob = user("bob", "editor", false);
        for (String option : new String[]{" --base-version=2", " --force"}) {
            long version = bob.publish("orders", "yaml", "a: 1\nb: " + option.length() + "\n");
            write("orders.yaml", "a: 1\nb: 0\nc: " + version + "\n");
            String[] lost = {"version " + version + " by " + bob.name, "(b"};

            assertThat(roster(3, PUBLISH)).contains(lost).contains("Merge");
            assertThat(roster(1, "config check ./orders.yaml --strict")).contains(lost);
            assertThat(roster(0, PUBLISH + option)).contains(lost);
        }
    }

    @Test
    void aCheckoutDoesNotUndoANewerRevertOrOrder() throws IOException {
        fetchEach("a: 1\nhosts:\n- x\n- y\n");
        admin().publish("orders", "yaml", "a: 9\nhosts:\n- x\n- y\n");
        admin().publish("orders", "yaml", "a: 1\nhosts:\n- x\n- y\n");
        write("orders.yaml", "a: 9\nhosts:\n- x\n- y\nb: 1\n");
        assertThat(roster(3, PUBLISH)).contains("version 3 by admin", "(a)");

        admin().publish("orders", "yaml", "a: 1\nhosts:\n- y\n- x\n");
        write("orders.yaml", "a: 1\nhosts:\n- x\n- y\nb: 1\n");
        roster(3, PUBLISH);
    }

    @Test
    void anOwnChangeMayBeTakenBackAfterAnotherUsers() throws IOException {
        fetchEach("fast: false\ntimeout: 1\n");
        write("orders.yaml", "fast: true\ntimeout: 1\n");
        roster(0, PUBLISH);
        User ann = user("ann", "editor", false);
        ann.publish("orders", "yaml", "fast: true\ntimeout: 2\n");
        write("orders.yaml", "fast: false\ntimeout: 2\n");
        roster(0, "config check ./orders.yaml --strict");
        fetch("");

        write("orders.yaml", "fast: false\ntimeout: 1\n");
        assertThat(roster(3, PUBLISH)).contains("version 3 by " + ann.name);
        write("orders.yaml", "fast: false\ntimeout: 2\n");
        assertThat(roster(0, PUBLISH)).contains("note: It takes back version 2");
    }

    @Test
    void readsTheThirdFormatOfABaseRecord() throws IOException {
        admin().publish("orders", "yaml", "a: 1");
        admin().publish("orders", "yaml", "a: 2");
        write("orders.yaml", "a: 1");
        var item = admin().read("/configs/orders");
        write(".orders.yaml.roster", """
                {"format":3,"bases":{"%s/orders":{"version":2,"publishedAt":%s,"ownAfter":2,"own":{"1":%s}}}}"""
                .formatted(namespace, item.get("publishedAt"), item.get("contentHash")));

        assertThat(roster(0, PUBLISH)).contains("note: It takes back version 2");
    }

    @Test
    void aListIsNamedByItsProperty() throws IOException {
        for (String indent : new String[]{"", "  "}) {
            String old = "hosts:\n" + indent + "- a\n";
            fetchEach(old, old + indent + "- c\n");
            write("orders.yaml", old);
            assertThat(roster(3, PUBLISH)).contains("(hosts)").doesNotContain("- c");
        }
    }

    @Test
    void aChangeThatWasRolledOutIsAnOwnChangeToo() throws IOException {
        fetchEach("fast: false\ntimeout: 1\n");
        write("orders.yaml", "fast: true\ntimeout: 1\n");
        roster(0, "rollout start ./orders.yaml --steps=10 --interval=1h");
        roster(0, "rollout promote orders");
        user("ann", "editor", false).publish("orders", "yaml", "fast: true\ntimeout: 2\n");
        write("orders.yaml", "fast: false\ntimeout: 2\n");
        roster(0, "config check ./orders.yaml --strict");
        fetch("");

        write("orders.yaml", "fast: false\ntimeout: 2\n");
        assertThat(roster(0, PUBLISH)).contains("note: It takes back version 3");
    }
}
