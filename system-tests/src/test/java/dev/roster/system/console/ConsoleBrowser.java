package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The console in a window of {@link Chromium}, used as a person uses it: by labels, links and buttons. It counts clicks, and fails
 * when it is closed if a script of a page has thrown.
 */
public final class ConsoleBrowser implements AutoCloseable {
    private final Page page;
    private final boolean script;
    private final List<String> scriptErrors = new ArrayList<>();
    private int clicks;

    ConsoleBrowser(Page page, boolean script) {
        this.page = page;
        this.script = script;
        page.onPageError(scriptErrors::add);
    }

    public Page page() {
        return page;
    }

    /** Goes to an address, and begins to count clicks anew. */
    public Response open(String path) {
        clicks = 0;
        return page.navigate(path);
    }

    public void signIn(String user, String password) {
        open("/console");
        signInHere(user, password);
    }

    void signInHere(String user, String password) {
        field("User name").fill(user);
        field("Password").fill(password);
        press("Sign in");
    }

    /** Takes effect with the next page. */
    void chooseLanguage(String tag) {
        page.context().addCookies(
                List.of(new Cookie("ROSTER_LANGUAGE", tag).setUrl(URI.create(page.url()).resolve("/").toString())));
    }

    /** Publishes a first or a next version in the namespace {@code default}, and ends on the item's page. */
    public void publish(String item, boolean first, String content, String comment) {
        edit(item, first, content, comment);
        compare();
        click(page.locator("#go-PUBLISH"));
    }

    /** Fills the editor in the namespace {@code default}, and stays there. */
    public void edit(String item, boolean first, String content, String comment) {
        open("/console/ns/default/editor" + (first ? "" : "?item=" + item));
        if (first) {
            field("Name").fill(item);
        }
        write(content);
        field("Comment").fill(comment);
    }

    /** Replaces some of the text in the editor. */
    void replace(String text, String replacement) {
        String content = editor().inputValue();
        assertThat(content).contains(text);
        write(content.replace(text, replacement));
    }

    /** Replaces the text in the editor. With script it pastes, since typed lines would be indented and completed. */
    public void write(String content) {
        if (!script) {
            editor().fill(content);
            return;
        }
        code().press("ControlOrMeta+a");
        code().evaluate("""
                (code, text) => {
                  const clipboardData = new DataTransfer();
                  clipboardData.setData('text/plain', text);
                  code.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
                  code.blur();
                }""", content);
    }

    /** Has the editor check and compare its text, which takes a click only without script. */
    void compare() {
        if (!script) {
            press("Check and compare");
        }
    }

    public void press(String button) {
        click(button(button));
    }

    /** Follows the first link with this text. */
    void follow(String link) {
        click(link(page.locator("body"), link));
    }

    /** Clicks, and waits until the page that comes of it has run its scripts. */
    void click(Locator target) {
        clicks++;
        target.click();
        page.waitForLoadState();
    }

    /** Types into the search field and presses Enter, which counts as one click. */
    void search(String text) {
        clicks++;
        searchField().fill(text);
        searchField().press("Enter");
        page.waitForLoadState();
    }

    int clicks() {
        return clicks;
    }

    Locator main() {
        return page.locator("main");
    }

    Locator searchField() {
        return page.locator("#find");
    }

    /** Returns the form's field. With script it is hidden, and gets the text after a pause or when the focus leaves. */
    public Locator editor() {
        return page.locator("textarea#content");
    }

    /** Returns the lines of CodeMirror. Its script is not among the sources: Maven builds it, in admin-ui. */
    public Locator code() {
        return page.locator("#editor .cm-content");
    }

    Locator field(String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }

    Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Returns the rows of tables that contain all these texts. */
    Locator row(String... texts) {
        Locator rows = page.locator("main tr");
        for (String text : texts) {
            rows = rows.filter(new Locator.FilterOptions().setHasText(text));
        }
        return rows;
    }

    static Locator link(Locator within, String text) {
        return within.getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(text).setExact(true)).first();
    }

    /** Runs axe within the page. {@link AxeBuilder} opens a second one, and a list of completions closes meanwhile. */
    public List<String> violations() {
        page.evaluate(AxeBuilder.getAxeScript());
        return ((List<?>) page.evaluate("""
                async () => (await axe.run({ resultTypes: ['violations'], preload: false })).violations
                  .map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)}`)""")).stream().map(String::valueOf)
                .toList();
    }

    /** Keeps a picture of the page, for people, below the folder of build results. */
    public void screenshot(String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                .setPath(Path.of("target", "screenshots", name + ".png")));
    }

    @Override
    public void close() {
        page.context().close();
        assertThat(scriptErrors).as("errors of scripts").isEmpty();
    }
}
