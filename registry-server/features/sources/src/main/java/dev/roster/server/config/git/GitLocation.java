package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.transfer.SearchPaths;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.net.URL;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the files of a namespace are.
 *
 * @param url of the repository, without a password
 * @param branch name of the branch, without {@code refs/heads/}
 * @param folder the folder used as the root, empty for the repository root
 * @param searchPaths further folders with documents, as in Config server's search paths; later ones win
 */
public record GitLocation(String url, String branch, String folder, List<String> searchPaths, FileFilter filter) {
    private static final int MAX_CHARACTERS = 512;
    private static final int MAX_PORT = 65_535;
    private static final String HOST = "(?<host>\\w[\\w.-]*|\\[[0-9A-Fa-f:.]+])";
    private static final String USER = "\\w[\\w.-]*@";
    private static final String PATH = "[\\w.~%+/-]+";
    private static final Pattern URL = Pattern
            .compile("(?:https?://|ssh://" + USER + ")" + HOST + "(?::(?<port>[0-9]{1,5}))?/" + PATH);
    private static final Pattern SHORT_SSH = Pattern.compile(USER + HOST + ":(?!-)" + PATH);
    /** A {@code ..} could escape an allowed URL prefix. */
    private static final Pattern UPWARDS = Pattern.compile("(?i)(\\.|%2e){2}");
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.+#@-]*");

    /** A location with all its files. */
    public GitLocation(String url, String branch, String folder, List<String> searchPaths) {
        this(url, branch, folder, searchPaths, FileFilter.ALL);
    }

    /** Rejects invalid values with {@link InvalidArgumentException}. */
    public GitLocation {
        searchPaths = List.copyOf(searchPaths);
        var _ = host(url);
        if (!isPath(branch) || branch.endsWith(".") || branch.endsWith(".lock") || branch.startsWith("refs/")) {
            throw new InvalidArgumentException("branch", branch, "the name of a branch, such as main or release/1.2");
        }
        if (!folder.isEmpty() && !isPath(folder)) {
            throw new InvalidArgumentException("folder", folder,
                    "a folder of the repository without a slash at either end, such as config/shop");
        }
        if (!searchPaths.isEmpty()) {
            var _ = SearchPaths.of(String.join(",", searchPaths));
        }
    }

    private static boolean isPath(String text) {
        return text.length() <= MAX_CHARACTERS && !text.contains("..")
                && Stream.of(text.split("/", -1)).allMatch(NAME.asMatchPredicate());
    }

    /** Returns whether the repository is reached by SSH, and not by HTTP. */
    public boolean usesSsh() {
        return !url.startsWith("https://") && !url.startsWith("http://");
    }

    /** Returns name or address of the repository's host. */
    public String host() {
        return host(url);
    }

    private static String host(String url) {
        boolean isShort = !url.contains("://");
        Matcher parts = (isShort ? SHORT_SSH : URL).matcher(url);
        if (url.length() > MAX_CHARACTERS || !parts.matches() || UPWARDS.matcher(url).find()
                || (!isShort && parts.group("port") != null && Integer.parseInt(parts.group("port")) > MAX_PORT)) {
            // The part before an @ may be a token, so do not echo it.
            throw new InvalidArgumentException("url", url.contains("@") ? null : url,
                    "https://host/path without credentials, ssh://user@host/path or user@host:path");
        }
        return parts.group("host");
    }

    ValueWriter write(ValueWriter writer) {
        return writer.text(url).text(branch).text(folder).texts(searchPaths).texts(filter.include())
                .texts(filter.exclude());
    }

    static GitLocation read(ValueReader reader) {
        return new GitLocation(reader.text("url"), reader.text("branch"), reader.text("folder"),
                reader.texts("searchPaths"), new FileFilter(reader.texts("include"), reader.texts("exclude")));
    }
}
