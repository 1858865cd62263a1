package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Group;
import dev.roster.api.security.Role;
import dev.roster.console.browser.Browser;
import dev.roster.console.fake.FakeRoster;
import dev.roster.console.fake.PageTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the request after a form needs travels with the browser, since it may reach another member. */
class NextRequestTest extends PageTest {
    private static final String FLASH = "ROSTER_FLASH";

    @BeforeEach
    void signIn() {
        browser.signIn("admin");
    }

    @Test
    void showsAMessageOnceAndOnlyOnThePageOfTheRedirect() {
        createGroup();

        browser.open("/console/users");
        assertThat(browser.notice()).isEmpty();
        browser.open("/console/groups");
        assertThat(browser.notice()).contains("payments");
        assertThat(browser.cookies()).doesNotContainKey(FLASH);
        browser.open("/console/groups");
        assertThat(browser.notice()).isEmpty();
    }

    @Test
    void carriesANewTokenEncryptedForItsSession() {
        server.respond("POST /tokens", server.signIn("admin", "correct horse battery", Duration.ofHours(1)));
        browser.open("/console/tokens");
        browser.pressOnly(browser.page().selectFirst("form:has(#description) button"),
                Map.of("description", "ci", "password", "correct horse battery"));
        assertThat(browser.headers().allValues("Set-Cookie")).filteredOn(cookie -> cookie.startsWith(FLASH))
                .singleElement().asString().contains("HttpOnly", "SameSite=Strict", "Max-Age=120")
                .doesNotContain("rst_");

        Browser other = newBrowser().signIn("admin").with("Cookie", FLASH + "=" + browser.cookies().get(FLASH));
        assertThat(other.open("/console/tokens").select("#description, #secret").eachAttr("id"))
                .containsExactly("description");
        assertThat(browser.follow().select("#secret").val()).startsWith("rst_");
    }

    @Test
    void keepsHeadersSmallWhateverAMessageQuotes() {
        browser.get("/console/namespaces/go?name=" + "X".repeat(5000));

        assertThat(browser.headers().map().toString()).contains(FLASH).hasSizeLessThan(3000);
        browser.follow();
        assertThat(browser.notice()).contains("XXX…");
    }

    @Test
    void waitsForTheReplicaAfterAFormAndOnlyThen() {
        AtomicInteger barriers = new AtomicInteger();
        server.atBarrier(barriers::incrementAndGet);
        browser.open("/console/users");
        assertThat(barriers).hasValue(0);

        createGroup();
        server.atBarrier(() -> server.addUser("replicated", Role.READER, "correct horse battery"));

        assertThat(browser.open("/console/users").select("main").text()).contains("replicated");
    }

    @Test
    void showsPagesWhenTheBarrierFailsOrDoesNotReturn() {
        createGroup();
        server.atBarrier(() -> {
            throw FakeRoster.refused(503, "no-leader", "There is no leader.", null);
        });
        assertThat(browser.follow().select("main table").text()).contains("payments");

        Semaphore quorum = new Semaphore(0);
        server.atBarrier(quorum::acquireUninterruptibly);
        try {
            assertThat(browser.open("/console/groups").select("main table").text()).contains("payments");
        } finally {
            quorum.release();
        }
    }

    @Test
    void takesTheAddressOfTheConsoleWithASlash() {
        browser.open("/console/");

        assertThat(browser.page().title()).isEqualTo("Applications · Roster");
    }

    private void createGroup() {
        Group group = new Group("payments", null, List.of(), NOW, 1, false, List.of());
        server.respond("PUT /groups/payments", group);
        server.respond("GET /groups", List.of(group));
        browser.open("/console/groups");
        browser.pressOnly(browser.page().selectFirst("form:has(#members) button"), Map.of("name", "payments"));
    }
}
