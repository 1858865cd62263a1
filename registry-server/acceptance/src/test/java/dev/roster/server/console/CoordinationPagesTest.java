package dev.roster.server.console;

import dev.roster.api.coordination.CoordinationSession;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class CoordinationPagesTest extends ConsoleTest {

    @Test
    void saysWhoWaitsForWhomAndFindsByHolder() {
        claim("locks/a-quiet-one", "billing-1");
        claim("locks/nightly", "reports-1");
        claim("locks/nightly", "reports-2");
        signInAsAdmin();

        open("/coordination");

        assertThat(text(".verdict")).isEqualTo("1 client is waiting for nightly, held by reports-1.");
        assertThat(browser.rows("#locks").getFirst()).contains("nightly", "1: reports-2")
                .anyMatch(cell -> cell.endsWith("s ago (TTL 3,600 s)"));
        open("/coordination?q=LLING");
        assertThat(text("#locks tbody th")).isEqualTo("a-quiet-one");
        open("/coordination?q=nothing");
        assertThat(text(".empty h2")).contains("“nothing”");
    }

    @Test
    void breaksALockOnlyWithAReasonWhichTheAuditLogShows() {
        claim("locks/nightly", "reports-1");
        claim("locks/nightly", "reports-2");
        signInAsAdmin();
        open("/coordination");

        browser.click("Force release…");
        assertThat(text("main form")).contains("reports-1 (user admin) loses the lock", "reports-2 is next");
        press("Release lock", Map.of("reason", " "));
        assertThat(browser.status()).isEqualTo(400);
        press("Release lock", Map.of("reason", "hangs since noon"));

        assertThat(text(".verdict")).isEqualTo("reports-2 holds this lock; no client is waiting.");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(browser.open("/console/audit?namespace=" + namespace)
                .select(".changes q").text()).isEqualTo("hangs since noon"));
    }

    @Test
    void asksAgainWhenOneWhoWaitedHasBecomeTheLeader() {
        claim("elections/scheduler", "batch-1");
        claim("elections/scheduler", "batch-2");
        signInAsAdmin();
        open("/coordination/elections/scheduler");
        browser.click("Cancel request…");
        call("DELETE", "/elections/scheduler/claims/batch-1", "");

        press("Cancel request", Map.of("reason", "old version"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(browser.page().select("#reason").val()).isEqualTo("old version");
        call("DELETE", "/elections/scheduler/claims/batch-2", "");
        press("Remove leader", Map.of());
        assertThat(browser.notice()).contains("it no longer exists");
    }

    @Test
    void endsASessionAfterNamingWhatItHolds() {
        claim("locks/nightly", "reports-1");
        signInAsAdmin();
        open("/coordination");

        browser.click("End…");
        assertThat(text("main form")).contains("it holds: nightly");
        press("End session", Map.of("reason", "its host is gone"));

        open("/coordination");
        assertThat(text(".empty pre")).contains("/api/v1/namespaces/" + namespace + "/counters/hello/add");
    }

    @Test
    void makesASemaphoreAndKeepsThePermitsThatAreHeld() {
        signInAsAdmin();
        open("/coordination?show=semaphores");
        press("Create", Map.of("name", "bank", "value", "2"));
        claim("semaphores/bank", "payments-1");
        claim("semaphores/bank", "payments-2");

        press("Set permits", Map.of("value", "1"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(text(".verdict")).isEqualTo("Permits held: 2 of 2; no client is waiting.");
        assertThat(browser.page().select("#value").val()).isEqualTo("1");
    }

    @Test
    void setsACounterOnlyFromTheValueThatWasShown() {
        signInAsAdmin();
        open("/coordination/counters/invoices");
        press("Set counter", Map.of("value", "many", "reason", "new year"));
        assertThat(text("[role=alert]")).contains("not a whole number");
        call("POST", "/counters/invoices/add", "{}");

        press("Set counter", Map.of("value", "5000"));
        assertThat(text(".verdict")).isEqualTo("The current value is 1.");
        press("Set counter", Map.of());

        assertThat(text(".verdict")).isEqualTo("The current value is 5,000.");
    }

    @Test
    void tellsOfAFullQueueAndOfWhatItsRemovalLoses() {
        call("POST", "/queues/mail/items", "{\"value\":\"a\",\"capacity\":1}");
        signInAsAdmin();
        open("/coordination");
        assertThat(text(".verdict")).contains("mail is filling up");

        browser.click("mail");
        browser.click("Remove…");
        assertThat(text("main form")).contains("It currently holds 1");
        press("Remove", Map.of());

        assertThat(browser.notice()).isEqualTo("mail was removed.");
        assertThat(browser.rows("#queues")).isEmpty();
    }

    @Test
    void breaksABarrierAndRemovesIt() {
        call("PUT", "/barriers/load/arrivals/a", "{\"parties\":2,\"session\":\"" + session("loader-1") + "\"}");
        signInAsAdmin();
        open("/coordination/barriers/load");

        browser.click("Remove party…");
        assertThat(text("main form")).contains("breaks the barrier");
        press("Remove party", Map.of("reason", "the other never comes"));
        assertThat(text(".verdict")).startsWith("The barrier is broken");
        browser.click("Remove…");
        press("Remove", Map.of());

        open("/coordination/barriers/load");
        assertThat(text(".verdict")).startsWith("This barrier does not exist");
    }

    @Test
    void showsAHundredRowsAPage() {
        IntStream.rangeClosed(100, 200).forEach(number -> call("POST", "/counters/c" + number + "/add", "{}"));
        signInAsAdmin();
        open("/coordination");

        browser.click("96 more");
        assertThat(browser.rows("#counters")).hasSize(100);
        browser.click("Next page");

        assertThat(text("#counters tbody th")).isEqualTo("c200");
    }

    @Test
    void offersUsersOnlyWhatTheyMayDo() {
        claim("locks/cart-sweep", "cart-1");
        claim("locks/nightly", "reports-1");
        call("PUT", "/grants/user:" + user("cart-keys", "none"),
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"keys\",\"name\":\"cart*\"}]}");

        browser.signIn("cart-keys");
        open("/coordination");
        assertThat(text("main")).contains("cart-sweep", "Force release…").doesNotContain("nightly", "Sessions");

        browser = newBrowser().signIn(user("keys-reader", "reader"));
        open("/coordination");
        assertThat(text("main")).contains("nightly", "Sessions").doesNotContain("Force release…", "End…");
        open("/coordination/locks/nightly/claims/reports-1");
        assertThat(browser.status()).isEqualTo(403);
    }

    private String session(String name) {
        return read(call("POST", "/sessions", "{\"ttl\":\"PT1H\",\"name\":\"" + name + "\"}"),
                CoordinationSession.class).id();
    }

    private void claim(String what, String program) {
        call("PUT", "/" + what + "/claims/" + program, "{\"session\":\"" + session(program) + "\"}");
    }

    private void press(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }

    private String text(String selector) {
        return browser.page().select(selector).text();
    }
}
