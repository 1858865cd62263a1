package dev.roster.console.browser;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;

/** Finds what belongs to the API, and not into the sentences of a page. */
public final class Jargon {
    private static final Map<String, Pattern> PATTERNS = Map.of(
            "namespace", Pattern.compile("(?<!Vault |[\\w./-])[Nn]amespaces?\\b(?![/-])|(?<!Vault )命名空间"),
            "constant",
            Pattern.compile("\\b(?!DEFAULT_GROUP)[A-Z]{2,}(_[A-Z]{2,})+\\b|\\b(null|STATIC)\\b"),
            "internal item", Pattern.compile("\\broster\\.(flags|routing)\\.(?!sets\\b)\\w"),
            "internal holder", Pattern.compile("\\b(owner|application|user|group):[a-z]"),
            "action",
            Pattern.compile("\\b(config|instance|environment|grant|token|user|cluster)\\.[a-z]+(-[a-z]+)+\\b"),
            "ISO duration", Pattern.compile("\\bP(\\d+D|T[\\d.]+[HMS])"),
            "mask", Pattern.compile("\\{cipher}\\*{3}"),
            "found and expected", Pattern.compile("[;,:] expected |Expected: |→ (a property|at least|at most|the) "),
            "Java object", Pattern.compile("\\b[A-Z]\\w+\\[\\w+=|Optional\\["));

    private Jargon() {}

    /** Returns each find with the words around it. Documents, commands and the API explorer show the API as it is. */
    public static List<String> in(Document page) {
        if (page.location().contains("/console/api")) {
            return List.of();
        }
        Document prose = page.clone();
        prose.select("pre, textarea, td.code, table.lines").remove();
        String text = prose.text();
        return PATTERNS.entrySet().stream().flatMap(kind -> kind.getValue().matcher(text).results()
                .map(found -> kind.getKey() + " in “" + text.substring(Math.max(0, found.start() - 40),
                        Math.min(text.length(), found.end() + 40)) + "”"))
                .toList();
    }
}
