package dev.roster.console.search;

import dev.roster.api.config.ConfigHit;
import dev.roster.api.overview.HitCount;
import dev.roster.api.overview.SearchResult;
import dev.roster.console.flags.FlagHits;
import dev.roster.console.gateway.Api;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What was asked and found. Parts of the question that were left open are empty.
 *
 * @param kind the one of {@link #KINDS} that is shown, by pages; else the first hits of each
 * @param cursor from where documents are read, if there are too many for one answer
 * @param flags the flags of all pages
 */
record Search(String text, String kind, String namespace, int offset, String cursor, SearchResult result,
        List<FlagHits.Hit> flags) {
    static final List<String> KINDS = List.of("services", "flags", "items", "properties", "readers", "instances");

    /** A text, cut where the search has found something. */
    record Marked(String before, String hit, String after) {}

    static int rows(String kind) {
        return kind.isEmpty() ? 20 : 100;
    }

    public List<FlagHits.Hit> listedFlags() {
        return flags.stream().skip(offset).limit(rows(kind)).toList();
    }

    /**
     * Adds flags. They replace their properties only if all properties are known, or counts and pages would be wrong.
     *
     * @param found the properties from the first one on
     */
    Search withFlags(List<ConfigHit> found, int rows, Api api) {
        FlagHits hits = FlagHits.of(found, api);
        if (found.size() < count("properties")) {
            return new Search(text, kind, namespace, offset, cursor, result, hits.flags());
        }
        List<HitCount> counts = result.counts().stream()
                .map(old -> new HitCount(old.namespace(), old.services(), old.instances(), old.items(),
                        (int) hits.others().stream().filter(hit -> hit.namespace().equals(old.namespace())).count(),
                        old.readers()))
                .toList();
        return new Search(text, kind, namespace, offset, cursor,
                new SearchResult(result.revision(), counts, result.services(), result.instances(), result.items(),
                        hits.others().stream().skip(offset).limit(rows).toList(), result.searchedItems(),
                        result.nextCursor(), result.readers()),
                hits.flags());
    }

    public List<String> kinds() {
        return KINDS;
    }

    /** How many hits of a kind there are; of all kinds, if none is named. */
    public int count(String of) {
        return result.counts().stream().mapToInt(counts -> count(counts, of)).sum();
    }

    /** The same in one namespace. */
    public int count(HitCount counts, String of) {
        return switch (of) {
            case "services" -> counts.services();
            case "items" -> counts.items();
            case "properties" -> counts.properties();
            case "readers" -> counts.readers();
            case "instances" -> counts.instances();
            case "flags" -> (int) flags.stream().filter(hit -> hit.namespace().equals(counts.namespace())).count();
            default -> KINDS.stream().mapToInt(each -> count(counts, each)).sum();
        };
    }

    public boolean shows(String of) {
        return (kind.isEmpty() || kind.equals(of)) && count(of) > offset;
    }

    public boolean hasMore(String of) {
        return count(of) > offset + rows(kind);
    }

    /** The address of the same search for another kind or namespace. */
    public String link(String of, String in) {
        return "/console/search?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + and("kind", of) + and("in", in);
    }

    /** The address of the page that is so many pages further. */
    public String turn(int pages) {
        return link(kind, namespace) + and("cursor", cursor) + "&offset=" + Math.max(0, offset + pages * rows(kind));
    }

    /** The address that searches the documents which are left. */
    public String further(String next) {
        return link("properties", namespace) + and("cursor", next);
    }

    private static String and(String parameter, String value) {
        return value.isEmpty() ? "" : "&" + parameter + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** The namespaces in which listed values have the text, so that it can be replaced there. */
    public List<String> replaceableIn() {
        return result.properties().stream().filter(hit -> hit.value() != null && hit.value().contains(text))
                .map(ConfigHit::namespace).distinct().toList();
    }

    public Marked mark(String found) {
        Matcher hit = Pattern.compile(text, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .matcher(found);
        return hit.find()
                ? new Marked(found.substring(0, hit.start()), hit.group(), found.substring(hit.end()))
                : new Marked(found, "", "");
    }
}
