package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.BlockRequest;
import dev.roster.api.security.BlockedNames;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrantPagesTest extends AdministrationTest {
    private static final String PAGE = "/console/ns/shop/access";
    private static final String FORM = "form[action=/console/ns/shop/access]";

    @BeforeEach
    void addEve() {
        addUser("eve", Role.NONE);
    }

    @Test
    void givesARightInPlainWords() {
        browser.signIn("admin").open("/console/ns/shop");
        browser.click("Administration");
        browser.click("Access");
        assertThat(browser.page().select(".empty h2").text()).startsWith("No grants in this environment");

        browser.submit(FORM,
                Map.of("who", "user", "name", " eve ", "role", "EDITOR", "kind", "ITEMS", "things", "orders-*"));

        assertThat(browser.notice()).isEqualTo("Access granted to “eve”.");
        assertThat(browser.rows("table")).containsExactly(List.of("eve user", "Editor on items orders-*",
                "3 minutes ago admin", "Edit"));
    }

    @Test
    void addsToWhatIsThere() {
        grant("user:eve", new Grant(Role.READER, Kind.ITEMS, "orders"), new Grant(Role.EDITOR, Kind.ITEMS, "stock"));
        browser.signIn("admin").open(PAGE);

        browser.submit(FORM, Map.of("name", "eve", "role", "EDITOR", "kind", "ITEMS", "things", "orders"));
        assertThat(granted("user:eve")).as("a greater role takes the place of a smaller one").containsExactly(
                new Grant(Role.EDITOR, Kind.ITEMS, "stock"), new Grant(Role.EDITOR, Kind.ITEMS, "orders"));

        browser.submit(FORM, Map.of("name", "eve", "role", "READER", "kind", "ITEMS", "things", "stock"));
        assertThat(granted("user:eve")).as("nobody loses anything by being given something").hasSize(2);
    }

    @Test
    void showsAndRevokesAGrantOnAllKindsAsOne() {
        browser.signIn("admin").open(PAGE);
        browser.submit(FORM, Map.of("name", "eve", "role", "READER", "kind", "ALL"));
        assertThat(browser.page().select("#things-error").text()).startsWith("Enter a name or a prefix");

        browser.submit(FORM, Map.of("things", "orders-*"));
        browser.submit(FORM, Map.of("name", "eve", "role", "EDITOR", "kind", "ITEMS", "things", "orders-*"));

        assertThat(granted("user:eve")).extracting(Grant::kind).containsExactly(Kind.SERVICES, Kind.ITEMS, Kind.KEYS,
                Kind.KV, Kind.ITEMS);
        assertThat(browser.page().select("td .grant").eachText())
                .containsExactly("Reader on all kinds of resources named orders-*", "Editor on items orders-*");
        browser.click("Edit");
        revoke("[aria-label='Revoke grant 1']");
        assertThat(granted("user:eve")).containsExactly(new Grant(Role.EDITOR, Kind.ITEMS, "orders-*"));
    }

    @Test
    void showsGrantsThatLackAKindOneByOne() {
        grant("user:eve", new Grant(Role.EDITOR, Kind.SERVICES, "a"), new Grant(Role.EDITOR, Kind.ITEMS, "a"),
                new Grant(Role.EDITOR, Kind.KEYS, "a"), new Grant(Role.READER, Kind.KV, "a"));

        browser.signIn("admin").open(PAGE);

        assertThat(browser.page().select("td .grant")).hasSize(4);
    }

    @Test
    void givesRightsToGroupsAndApplications() {
        admin.grants().putGroup("payments", new GroupRequest(Role.NONE, List.of("eve"), 0L));
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        admin.grants().putApplication("tools", "probe", new ApplicationRequest(List.of()));
        browser.signIn("admin").open(PAGE);

        browser.submit(FORM, Map.of("who", "group", "name", "payments", "role", "ADMIN"));
        browser.submit(FORM, Map.of("who", "application", "name", "orders", "role", "READER", "kind", "KEYS"));
        browser.submit(FORM, Map.of("who", "application", "name", "tools:probe", "role", "READER"));

        assertThat(browser.rows("table")).extracting(row -> row.subList(0, 2)).containsExactly(
                List.of("orders application", "Reader on all coordination objects"),
                List.of("tools:probe application", "Reader in the whole environment"),
                List.of("payments group", "Admin in the whole environment"));
    }

    @Test
    void saysWhatDoesNotFitTogether() {
        browser.signIn("admin").open(PAGE);

        browser.submit(FORM, Map.of("name", "eve", "role", "ADMIN", "kind", "ITEMS"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#role-error").text())
                .startsWith("The Admin role applies only to a whole environment");
        assertThat(browser.page().select("#name").val()).isEqualTo("eve");

        browser.submit(FORM, Map.of("role", "READER", "kind", "ON_CALL"));
        assertThat(browser.page().select("#role-error").text()).startsWith("Being on call needs the Editor role");

        browser.submit(FORM, Map.of("role", "READER", "kind", "", "things", "orders"));
        assertThat(browser.page().select("#things-error").text()).startsWith("Select the kind of resource");

        browser.submit(FORM, Map.of("kind", "ITEMS", "things", "*orders"));
        assertThat(browser.page().select("#things-error").text()).contains("a name, or a prefix");

        browser.submit(FORM, Map.of("who", "group", "kind", "", "things", ""));
        assertThat(browser.page().select("#name-error").text())
                .startsWith("No user, group or application has this name.");
        assertThat(browser.page().select("#who option[selected]").val()).isEqualTo("group");
        assertThat(admin.grants().grantsOf("user:eve", ALL)
                .items()).isEmpty();
    }

    @Test
    void takesOneRightAwayOrAll() {
        grant("user:eve", new Grant(Role.READER), new Grant(Role.EDITOR, Kind.ITEMS, "a"),
                new Grant(Role.EDITOR, Kind.ITEMS, "b"));
        browser.signIn("admin").open(PAGE);
        browser.click("Edit");
        assertThat(browser.page().select(".held li .grant").eachText()).containsExactly(
                "Reader in the whole environment",
                "Editor on the item a", "Editor on the item b");

        revoke("[aria-label='Revoke grant 2']");
        assertThat(browser.notice()).isEqualTo("Access revoked from “eve”.");
        assertThat(granted("user:eve")).containsExactly(new Grant(Role.READER),
                new Grant(Role.EDITOR, Kind.ITEMS, "b"));

        revoke(".card-note .danger");
        assertThat(browser.location()).isEqualTo(PAGE);
        assertThat(browser.rows("table")).isEmpty();
    }

    @Test
    void takesNothingAwayThatOthersHaveChangedMeanwhile() {
        grant("user:eve", new Grant(Role.READER), new Grant(Role.EDITOR, Kind.ITEMS, "a"));
        browser.signIn("admin").open(PAGE + "/user:eve");
        putGrants("shop", "user:eve", List.of(new Grant(Role.EDITOR)));

        revoke(".card-note .danger");

        assertThat(browser.notice()).startsWith("Another user changed this in the meantime");
        assertThat(browser.page().select(".held .grant").text()).isEqualTo("Editor in the whole environment");
    }

    @Test
    void overwritesNothingThatIsGivenAtTheSameMoment() {
        browser.signIn("admin").open(PAGE);
        before("PUT /api/v1/namespaces/shop/grants/user:eve",
                () -> putGrants("shop", "user:eve", List.of(new Grant(Role.ADMIN))));

        browser.submit(FORM, Map.of("name", "eve", "role", "READER"));

        assertThat(browser.notice()).startsWith("Another user changed this in the meantime");
        assertThat(granted("user:eve")).containsExactly(new Grant(Role.ADMIN));
    }

    @Test
    void tellsWhoMayAndWhy() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        grant("user:eve", new Grant(Role.EDITOR, Kind.SERVICES, "order*"));
        browser.signIn("admin").open(PAGE);
        browser.click("Check access");

        browser.press(browser.button("Show who has access"),
                Map.of("role", "READER", "kind", "SERVICES", "things", "orders"));

        assertThat(browser.page().select("#answer-title").text()).isEqualTo("Reader on the service orders");
        assertThat(browser.rows("table")).containsExactly(List.of("admin user", "Admin in all environments"),
                List.of("mira user", "Editor in all environments"),
                List.of("reader user", "Reader in all environments"),
                List.of("orders application", "Application by default, as an application"),
                List.of("eve user", "Editor on services order*"));

        browser.press(browser.button("Show who has access"), Map.of("kind", "", "things", "orders"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#asked-things-error").text()).startsWith("Select the kind of resource");
    }

    @Test
    void keepsAnOwnerApartFromAGrantOnAllKindsOfTheSameName() {
        Grant owner = new Grant(Role.EDITOR, Kind.OWNER, "orders");
        grant("user:eve", new Grant(Role.EDITOR, Kind.ALL, "orders"), owner);
        browser.signIn("admin").open(PAGE);

        browser.submit(FORM, Map.of("name", "eve", "role", "READER"));
        browser.click("Edit");
        revoke("[aria-label='Revoke grant 1']");

        assertThat(granted("user:eve")).containsExactly(owner, new Grant(Role.READER));
    }

    @Test
    void cutsLongLists() {
        grant("user:eve", IntStream.range(0, 50).mapToObj(i -> new Grant(Role.READER, Kind.ITEMS, "item-" + i))
                .toArray(Grant[]::new));

        browser.signIn("admin").open(PAGE);
        assertThat(browser.page().select("td .grant")).hasSize(5);
        assertThat(browser.page().select(".grants").text()).endsWith("and 45 more");

        browser.click("Edit");
        assertThat(browser.page().select(".held .grant")).hasSize(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {PAGE, PAGE + "/user:eve", PAGE + "/who", "/console/ns/shop/applications",
            "/console/ns/shop/applications/orders/retire"})
    void isForAdminsOfTheNamespace(String page) {
        putGrants("stock", "user:eve", List.of(new Grant(Role.ADMIN)));
        browser.signIn("eve").open("/console/ns/stock");
        assertThat(browser.click("Administration").select("main a").eachText()).contains("Access",
                "Service accounts");
        assertThat(browser.open(page.replace("shop", "stock")).select(".problem-status").text()).isNotEqualTo("403");

        browser.open(page);

        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.page().select("main").text()).contains("You need: Admin in the whole environment",
                "An admin of the environment shop can grant it.");
        assertThat(browser.click("Administration").select("main a:contains(Access)").attr("href"))
                .as("where eve may go").isEqualTo("/console/ns/stock/access");
    }

    private void grant(String holder, Grant... grants) {
        putGrants("shop", holder, List.of(grants));
    }

    private List<Grant> granted(String holder) {
        return admin.grants().getGrants("shop", holder).grants();
    }

    @Test
    void asksBeforeItRevokesAndNamesTheGrant() {
        List<Grant> grants = List.of(new Grant(Role.READER), new Grant(Role.EDITOR, Kind.OWNER, "orders"));
        putGrants("shop", "user:mira", grants);
        browser.signIn("admin").open("/console/ns/shop/access/user:mira");

        browser.open(browser.page().selectFirst("[aria-label='Revoke grant 2']").absUrl("href"));

        assertThat(browser.page().select("main dl").text()).contains("mira", "shop", "Editor as an owner of orders")
                .doesNotContain("Reader");
        browser.click("Cancel");
        assertThat(browser.location()).isEqualTo("/console/ns/shop/access/user:mira");
        assertThat(admin.grants().getGrants("shop", "user:mira").grants()).isEqualTo(grants);
    }

    @Test
    void checksAccessWithoutInternalNames() {
        addUser("eve", Role.NONE);
        putGrants("shop", "user:eve", List.of(new Grant(Role.EDITOR, Kind.OWNER, "orders")));
        putGrants("sh*", "user:reader", List.of(new Grant(Role.EDITOR)));

        browser.signIn("admin").open("/console/ns/shop/access/who?role=EDITOR&kind=ITEMS&things=orders");

        assertThat(browser.rows("main")).contains(List.of("eve user", "Editor as an owner of orders"),
                List.of("reader user", "Editor in the whole environment through sh*"));
    }

    @Test
    void marksABlockedUserForTheAdminsWhoSeeTheUser() {
        addUser("pat", Role.NONE);
        addUser("sam", Role.NONE);
        putGrants("shop", "user:pat", List.of(new Grant(Role.EDITOR, Kind.OWNER, "orders")));
        putGrants("shop", "user:mira", List.of(new Grant(Role.ADMIN)));
        admin.grants().putGroup("payments", new GroupRequest(null, List.of("pat", "reader"), null));
        List.of("pat", "sam")
                .forEach(name -> admin.api().tell(ApiCall.put("/blocks/{name}", name).body(new BlockRequest(null))));

        for (String user : List.of("admin", "mira")) {
            browser = newBrowser().signIn(user);
            for (String page : List.of("access", "access/user:pat", "applications/orders",
                    "access/who?kind=ITEMS&things=orders")) {
                assertThat(browser.open("/console/ns/shop/" + page).select(".blocked")).as(page).hasSize(1);
            }
        }
        browser = newBrowser().signIn("admin");
        assertThat(browser.open("/console/users").select("tr:has(.blocked) a").eachText()).containsExactly("pat",
                "sam");
        assertThat(browser.open("/console/users/pat").select("#blocked")).hasSize(1);
        assertThat(browser.open("/console/groups").select(".blocked").text()).isEqualTo("Blocked: pat");
        assertThat(browser.open("/console/groups/payments").select(".blocked").text()).isEqualTo("Blocked: pat");
        assertThat(blockedNames("mira")).containsExactly("pat");
        assertThat(blockedNames("reader")).isEmpty();
        List.of("pat", "sam").forEach(name -> admin.api().tell(ApiCall.delete("/blocks/{name}", name)));
    }

    private List<String> blockedNames(String user) {
        return admin.as(() -> Credentials.user(user, PASSWORD)).api()
                .ask(ApiCall.get("/blocked-names"), BlockedNames.class).names();
    }

    private void revoke(String link) {
        browser.open(browser.page().selectFirst("main " + link).absUrl("href"));
        if (!browser.page().select("main dl dt:contains(Grantee)").isEmpty()) {
            browser.submit("main form[method=post]", Map.of());
        }
    }
}
