package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Grant;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupPagesTest extends AdministrationTest {
    private static final String FORM = "form[action=/console/groups]";

    @Test
    void makesAGroupWhoseMembersMayWhatItMay() {
        addUser("eve", Role.NONE);
        browser.signIn("admin").open("/console/groups");
        assertThat(browser.page().select(".card-empty").text()).isEqualTo("No groups yet.");

        browser.submit(FORM, Map.of("name", " payments ", "role", "EDITOR", "members", "eve, mira\nreader eve"));

        assertThat(browser.notice()).isEqualTo("Group “payments” created.");
        assertThat(browser.rows("table")).singleElement()
                .satisfies(row -> assertThat(row).startsWith("payments", "Editor", "eve mira reader"));
        assertThat(newBrowser().signIn("eve").page().select(".me-role").text()).isEqualTo("Editor");
    }

    @Test
    void keepsWhatWasTypedWhenSomethingIsWrong() {
        admin.grants().putGroup("payments", new GroupRequest(Role.READER, List.of("mira"), 0L));
        browser.signIn("admin").open("/console/groups");

        browser.submit(FORM, Map.of("name", "payments", "role", "ADMIN", "members", "reader"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#name-error").text()).startsWith("A group with this name already exists.");
        assertThat(browser.rows("table").getFirst()).as("nothing is changed").startsWith("payments", "Reader", "mira");

        browser.submit(FORM, Map.of("name", "others", "members", "mira nobody"));
        assertThat(browser.page().select("#members-error").text()).endsWith("No user nobody.");
        assertThat(browser.page().select("#members").text()).isEqualTo("mira nobody");

        browser.submit(FORM, Map.of("name", "No Name", "members", ""));
        assertThat(browser.page().select("#name-error").text()).contains("1 to 63 lower-case letters");
        assertThat(browser.page().select("#members-error")).isEmpty();
    }

    @Test
    void changesRoleAndMembers() {
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of("mira", "reader"), 0L));
        browser.signIn("admin").open("/console/groups");
        browser.click("payments");
        assertThat(browser.page().select("#members").text()).isEqualTo("mira reader");

        browser.press(browser.button("Save group"), Map.of("role", "READER", "members", "reader"));
        assertThat(browser.notice()).isEqualTo("Group “payments” saved.");
        assertThat(browser.page().select("#members").text()).isEqualTo("reader");
        assertThat(browser.page().select("#role option[selected]").val()).isEqualTo("READER");

        browser.press(browser.button("Save group"), Map.of("role", "EDITOR", "members", "reader nobody"));
        assertThat(browser.page().select("#members-error").text()).contains("No user nobody");
        assertThat(browser.page().select("#members").text()).as("what was typed").isEqualTo("reader nobody");
        assertThat(browser.page().select("#role option[selected]").val()).isEqualTo("EDITOR");
    }

    @Test
    void keepsWhatOthersHaveChangedMeanwhile() {
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of("mira", "reader"), 0L));
        browser.signIn("admin").open("/console/groups/payments");
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of("reader"), null));

        browser.press(browser.button("Save group"), Map.of("members", "mira reader admin"));

        assertThat(browser.notice()).startsWith("Another user changed this in the meantime");
        assertThat(browser.page().select("#members").text()).isEqualTo("reader");
    }

    @Test
    void showsWhatAGroupWasGranted() {
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of(), 0L));
        putGrants("shop", "group:payments", List.of(new Grant(Role.EDITOR)));

        browser.signIn("admin").open("/console/groups/payments");

        assertThat(browser.rows("table")).containsExactly(
                List.of("shop", "Editor in the whole environment", "payments group"));
        browser.open(browser.page().select("table a:matches(^shop$)").attr("href"));
        assertThat(browser.location()).isEqualTo("/console/ns/shop/access/group:payments");
    }

    @Test
    void deletesAfterAConfirmation() {
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of("mira"), 0L));
        browser.signIn("admin").open("/console/groups/payments");
        browser.click("Delete…");
        assertThat(browser.page().select(".notice").text()).startsWith("Its member loses the group’s permissions.");

        browser.press(browser.button("Delete group"), Map.of());

        assertThat(browser.notice()).isEqualTo("Group “payments” deleted.");
        assertThat(browser.open("/console/groups/payments").select("h2").text()).isEqualTo("Group not found");
        assertThat(browser.status()).isEqualTo(404);
    }

    @Test
    void showsLongListsInPages() {
        IntStream.range(0, 120)
                .forEach(i -> admin.grants().putGroup("team-%03d".formatted(i), new GroupRequest(null, List.of(), 0L)));
        browser.signIn("admin").open("/console/groups");
        assertThat(browser.rows("table")).hasSize(100);

        browser.click("Next page");
        assertThat(browser.rows("table")).hasSize(20);
        assertThat(browser.open("/console/groups/team-119").select("h1").text()).isEqualTo("team-119");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console/groups", "/console/groups/payments", "/console/groups/payments?delete=true"})
    void areForAdminsOfEverythingOnly(String page) {
        putGrants("default", "user:mira", List.of(new Grant(Role.ADMIN)));
        browser.signIn("mira");
        assertThat(browser.click("Administration").select("main a").eachText()).contains("Access")
                .doesNotContain("Groups", "Users");

        browser.open(page);

        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.page().select(".problem-detail").text()).isEqualTo("You need: Admin in all environments");
    }
}
