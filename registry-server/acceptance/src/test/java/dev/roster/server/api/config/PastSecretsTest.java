package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reader without the right can find of a password after it was marked, in the cases that random changes do not reach. */
@Timeout(120)
class PastSecretsTest extends NamespaceTest {

    private static final String PASSWORD = "Plain-4411-password";

    private String version(User reader, String item, long version) {
        return reader.read("/configs/" + item + "/versions/" + version).get("content").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            properties | db.pin=#;url=jdbc:x?password=#   | db.pin={secret}#
            properties | old.name=#                       | new.name={secret}#
            properties | db.pin=#                         | db.pin={secret}another-password
            properties | pin=${PIN:#};copy=#              | pin={secret}${PIN:#}
            properties | pin=${PIN:#};copy=#              | pin={secret}another-password
            properties | old.name=#                       | pin={secret}${PIN:#}
            yaml       | db: {pin: &pin #};cache: *pin    | db: {pin: "{secret}#"}
            yaml       | pin: !!str #                     | pin: "{secret}#"
            yaml       | pin: &pin >-;  #;cache: [*pin]   | pin: "{secret}#"
            json       | {"pin": "#"}                     | {"pin": "{secret}#"}
            toml       | pin = "#"                        | pin = "{secret}#"
            xml        | <pin>#</pin>                     | <pin>{secret}#{/secret}</pin>
            text       | pin: #;size: 1                   | pin: {secret}another-password{/secret};size: 1
            """)
    void anEarlierVersionIsEncryptedAndKeepsItsMeaning(String format, String before, String after) {
        UnaryOperator<String> text = one -> one.replace("#", PASSWORD).replace(';', '\n');
        long plain = admin().publish("orders", format, text.apply(before));
        String hash = admin().read("/configs/orders").get("contentHash").asString();
        admin().publish("orders", format, text.apply(after));

        assertThat(admin().read("/configs/orders/versions/" + plain).toString()).doesNotContain(PASSWORD, hash);
        assertThat(version(user("holder", "reader", true), "orders", plain).split(PASSWORD, -1))
                .hasSize(before.split("#|\\*pin", -1).length);
    }

    @Test
    void commentsDraftsAndTheItemBeforeARenamingLoseIt() {
        String text = "# was " + PASSWORD + "\npin=" + PASSWORD + "\n";
        long old = admin().publish("order", "properties", text);
        admin().ok("DELETE", "/configs/order", "");
        admin().ok("PUT", "/configs/orders",
                "{" + document("properties", text) + ", 'comment': 'Use " + PASSWORD + "'}");
        long set = admin().createSet();
        admin().draft(set, "orders", "properties", text + "size=2\n");
        admin().publish("orders", "properties", "pin={secret}" + PASSWORD + "\n");

        assertThat(List.of("/configs/order/versions/" + old, "/configs/orders/versions/1",
                "/change-sets/" + set + "/drafts/orders"))
                .allSatisfy(path -> assertThat(admin().read(path).toString()).contains("pin={cipher}")
                        .doesNotContain(PASSWORD));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties | size=1                         | pin={secret}#
            properties | pin=#                          | pin={secret}another-password
            properties | pin={secret}#                  | pin={secret}another-password
            xml        | <size>1</size>                 | <pin>{secret}#{/secret}</pin>
            """)
    void theCommentOfTheNewVersionLosesIt(String format, String before, String after) {
        admin().publish("orders", format, before.replace("#", PASSWORD));
        user("holder", "editor", true).ok("PUT", "/configs/orders",
                "{" + document(format, after.replace("#", PASSWORD)) + ", 'comment': 'It is " + PASSWORD + ".'}");

        assertThat(admin().read("/configs/orders").get("comment").asString()).isEqualTo("It is (secret).");
    }

    @Test
    void theTextsOfAChangeSetLoseIt() {
        User holder = user("holder", "editor", true);
        holder.publish("orders", "properties", "pin={secret}Earlier-4411\n");
        long set = holder
                .ok("POST", "/change-sets",
                        "{'title': 'Use #', 'description': 'Not Earlier-4411'}".replace("#", PASSWORD))
                .get("id").asLong();
        holder.ok("PUT", "/change-sets/" + set + "/drafts/orders", "{'action': 'publish', 'baseVersion': 1, "
                + document("properties", "pin={secret}" + PASSWORD) + ", 'comment': 'Set " + PASSWORD + "'}");
        holder.ok("POST", "/change-sets/" + set + "/actions",
                "{'action': 'comment', 'comment': 'Is " + PASSWORD + " right?'}");

        assertThat(admin().read("/change-sets/" + set).toString())
                .contains("Use (secret)", "Not (secret)", "Set (secret)", "Is (secret) right?")
                .doesNotContain(PASSWORD, "Earlier-4411");
    }

    @Test
    void oneCommentForSeveralItemsLosesAnUnmarkedPasswordOfEach() {
        User holder = user("holder", "editor", true);
        holder.publish("orders", "properties", "pin={secret}Earlier-4411");
        String changes = ("'changes': [{'name': 'orders', 'action': 'publish', 'expectedVersion': 1, 'comment': 'Set #', "
                + document("properties", "pin=#")
                + "}, {'name': 'billing', 'action': 'publish', 'comment': 'Set #', " + document("properties", "size=1")
                + "}]}").replace("#", PASSWORD);

        long set = holder.ok("POST", "/change-sets", "{'title': 'Use " + PASSWORD + "', " + changes).get("id").asLong();
        holder.ok("POST", "/config-changes", "{" + changes);

        assertThat(List.of("/change-sets/" + set, "/configs/orders/versions", "/configs/billing/versions")).allSatisfy(
                path -> assertThat(admin().read(path).toString()).contains("Set (secret)").doesNotContain(PASSWORD));
    }

    @Test
    void aGuessInAChangeSetIsNotConfirmedByTheDraftOfAUserWithTheRight() {
        User holder = user("holder", "editor", true);
        holder.publish("orders", "properties", "pin={secret}" + PASSWORD);
        User guesser = user("guesser", "editor", false);
        long set = guesser.ok("POST", "/change-sets", "{'title': '" + PASSWORD + "'}").get("id").asLong();

        holder.draft(set, "orders", "properties", "size=1\npin=" + PASSWORD);

        assertThat(guesser.read("/change-sets/" + set).get("title").asString()).isEqualTo(PASSWORD);
    }

    @Test
    void theCommentOfAStoredSecretLosesItsValue() {
        requireReview();

        long set = admin()
                .ok("POST", "/secret-changes",
                        "{'path': 'orders/db', 'fields': {'password': '$'}, 'comment': 'Set $'}".replace("$", PASSWORD))
                .get("changeSet").asLong();

        assertThat(admin().read("/change-sets/" + set).get("description").asString()).isEqualTo("Set (secret)");
    }

    @Test
    void theCommentAndTheEmergencyReasonOfARollbackLoseIt() {
        User holder = user("holder", "admin", true);
        holder.publish("orders", "properties", "size=1\npin={secret}" + PASSWORD);
        holder.publish("orders", "properties", "size=2\npin={secret}" + PASSWORD);
        requireReview();
        holder.ok("POST", "/configs/orders/rollback",
                "{'toVersion': 1, 'comment': 'Keep #', 'emergency': 'Stuck with #'}".replace("#", PASSWORD));

        assertThat(admin().read("/configs/orders/versions").toString()).contains("Keep (secret)", "Stuck with (secret)")
                .doesNotContain(PASSWORD);
    }

    @Test
    void whatTheItemStillShowsStays() {
        String development = "---\nspring.config.activate.on-profile: dev\npin: dev\n";
        long plain = admin().publish("orders", "yaml", "user: postgres\npin: postgres\n" + development);
        admin().publish("orders", "yaml", "user: postgres\npin: '{secret}postgres'\n" + development);

        assertThat(version(admin(), "orders", plain)).isEqualTo("user: postgres\npin: \"{cipher}***\"\n" + development);
    }

    @Test
    void anAuthorCannotTestGuesses() {
        admin().publish("orders", "properties", "pin={secret}" + PASSWORD + "\n");
        String secret = admin().read("/configs/orders?secrets=cipher").get("content").asString();
        long guessing = admin().publish("orders", "properties", secret + "guess=" + PASSWORD + "\n");
        admin().publish("orders", "properties", "size=1\n");
        admin().publish("orders", "properties", secret + "other={secret}anything\n");

        assertThat(version(admin(), "orders", guessing)).contains("guess=" + PASSWORD);
    }

    @Test
    void theStoresHistoryDoesNotReturnIt() throws Exception {
        admin().publish("billing", "properties", "pin=1\n");
        admin().publish("orders", "properties", "size=1\n");
        long since = admin().read("/configs/orders").get("revision").asLong();
        admin().publish("orders", "properties", "pin=" + PASSWORD + "\n");
        String search = "/api/v1/config-search?namespace=" + namespace + "&path=pin&limit=1";
        String cursor = admin().read(search).get("nextCursor").asString();
        admin().publish("orders", "properties", "pin={secret}" + PASSWORD + "\n");
        admin().publish("orders", "properties", "last=version\n");

        assertThat(admin().status("GET", search + "&cursor=" + cursor, "")).isEqualTo(410);
        HttpRequest watch = json(asAdmin("/api/v1/watch"), "POST",
                "{\"since\": %d, \"configs\": [{\"namespace\": \"%s\", \"name\": \"orders\"}]}".formatted(since,
                        namespace))
                .build();
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client.send(watch, HttpResponse.BodyHandlers.ofLines()).body()) {
            assertThat(lines.takeWhile(line -> !line.contains("last=version")))
                    .noneMatch(line -> line.contains(PASSWORD));
        }
    }

    @Test
    void aSubscriberGetsNoRewrittenVersion() throws Exception {
        admin().publish("orders", "properties", "pin=" + PASSWORD + "\nsize=1\n");
        HttpRequest watch = json(withToken(get("/api/v1/watch"), user("holder", "reader", true).token()), "POST",
                "{\"configs\": [{\"namespace\": \"%s\", \"name\": \"orders\"}]}".formatted(namespace)).build();
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client.send(watch, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> events = lines.filter(line -> line.contains("size=")).iterator();
            assertThat(events.next()).contains("size=1");
            admin().publish("orders", "properties", "pin={secret}" + PASSWORD + "\nsize=2\n");
            assertThat(events.next()).contains("size=2");
            admin().publish("orders", "properties", "size=3\n");
            assertThat(events.next()).contains("size=3");
        }
    }
}
