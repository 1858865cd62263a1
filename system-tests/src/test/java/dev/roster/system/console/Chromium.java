package dev.roster.system.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.roster.system.Tools;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Headless Chromium, for one thread at a time. It is slow to start, so tests share it and open windows of their own. */
public final class Chromium implements AutoCloseable {
    private static final List<String> OFFLINE = List.of("--no-sandbox", "--disable-gpu", "--disable-quic",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync");
    /** Only a test that fails waits so long. Assertions would wait 5 s, which is too little on a busy machine. */
    private static final double PATIENCE_MILLIS = 30_000;

    private final Playwright playwright;
    private final Browser browser;

    /** Starts it, or skips the test where it is not installed. */
    public Chromium() {
        Path program = Tools.require("chromium");
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        playwright = Playwright
                .create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(
                new BrowserType.LaunchOptions().setExecutablePath(program).setHeadless(true).setArgs(OFFLINE));
    }

    /**
     * Opens a window with cookies and storage of its own.
     *
     * @param script whether pages may run script
     */
    public ConsoleBrowser window(URI server, boolean script) {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions().setBaseURL(server.toString())
                .setJavaScriptEnabled(script).setLocale("en-GB").setViewportSize(1280, 860));
        context.setDefaultTimeout(PATIENCE_MILLIS);
        return new ConsoleBrowser(context.newPage(), script);
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
