package dev.roster.server.notification;

import dev.roster.server.notification.Receiver.Format;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Writes the request bodies of chats, escaped and within each chat's size limit. */
final class ChatBodies {
    /** Maximum number of events of a digest that a chat is shown. */
    private static final int MAX_LINES = 10;
    private static final String OPEN = "Open in Roster";
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern LIKE_A_URL = Pattern.compile("(?i)://|www\\.|\\.[a-z]{2,}/");

    /**
     * One line of a message.
     *
     * @param text not yet escaped; users write parts of it
     * @param link to the console, null for none
     */
    record Line(String text, @Nullable String link) {}

    private ChatBodies() {}

    /** Returns a body with one line. A text that is too long is cut; a link that alone is too long is left out. */
    static String single(Format format, Line line) {
        String link = fits(format, write(format, List.of(new Line("…", line.link())))) ? line.link() : null;
        int[] text = line.text().codePoints().toArray();
        String body = write(format, List.of(new Line(line.text(), link)));
        for (int kept = text.length; !fits(format, body) && kept > 0;) {
            kept = kept * 3 / 4;
            body = write(format, List.of(new Line(new String(text, 0, kept) + "…", link)));
        }
        return body;
    }

    /** Returns a body with a summary, the first events that fit, and the number of the others. */
    static String digest(Format format, String summary, List<Line> events) {
        for (int shown = Math.min(events.size(), MAX_LINES);; shown--) {
            List<Line> lines = new ArrayList<>(List.of(new Line(summary, null)));
            events.stream().limit(shown).forEach(event -> lines.add(new Line("• " + event.text(), event.link())));
            if (shown < events.size()) {
                lines.add(new Line("… and " + (events.size() - shown) + " more", null));
            }
            String body = write(format, lines);
            if (shown == 0 || fits(format, body)) {
                return body;
            }
        }
    }

    /** Measures the whole body, also where a chat limits only the text. */
    private static boolean fits(Format format, String body) {
        return body.getBytes(StandardCharsets.UTF_8).length <= switch (format) {
            case WECOM -> 2_048;
            // 28 KB, which Teams counts in UTF-16.
            case TEAMS -> 14_000;
            // 20 KB, less the signature that Feishu has in the body.
            case DINGTALK, FEISHU -> 19_800;
            case SLACK, JSON -> 40_000;
        };
    }

    private static String write(Format format, List<Line> lines) {
        return JsonMapper.shared().writeValueAsString(switch (format) {
            case SLACK -> Map.of("text", join(lines, ChatBodies::slack));
            case TEAMS -> card(lines);
            case DINGTALK, WECOM -> Map.of("msgtype", "text", "text", Map.of("content", text(lines)));
            case FEISHU -> Map.of("msg_type", "text", "content", Map.of("text", text(lines)));
            case JSON -> throw new IllegalArgumentException("json is not the format of a chat");
        });
    }

    private static String slack(Line line) {
        String text = escape(line.text()).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return line.link() == null ? text : text + " <" + line.link() + "|" + OPEN + ">";
    }

    /** Always has the word Roster, so that it can be the keyword that a bot requires. */
    private static String text(List<Line> lines) {
        return "Roster: " + join(lines, line -> withoutTags(line) + (line.link() == null ? "" : "\n" + line.link()));
    }

    /** An Adaptive Card of text runs, which unlike text blocks are not read as Markdown. */
    private static Map<String, Object> card(List<Line> lines) {
        List<Object> blocks = new ArrayList<>();
        for (Line line : lines) {
            List<Object> runs = new ArrayList<>();
            runs.add(Map.of("type", "TextRun", "text", withoutTags(line) + (line.link() == null ? "" : " ")));
            if (line.link() != null) {
                runs.add(Map.of("type", "TextRun", "text", OPEN, "selectAction",
                        Map.of("type", "Action.OpenUrl", "url", line.link())));
            }
            blocks.add(Map.of("type", "RichTextBlock", "inlines", runs));
        }
        return Map.of("type", "message", "attachments",
                List.of(Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content",
                        Map.of("$schema", "http://adaptivecards.io/schemas/adaptive-card.json", "type", "AdaptiveCard",
                                "version", "1.2", "body", blocks))));
    }

    private static String join(List<Line> lines, Function<Line, String> writer) {
        return lines.stream().map(writer).collect(Collectors.joining("\n"));
    }

    /** These chats have tags for mentions and links, and no way to escape them in plain text. */
    private static String withoutTags(Line line) {
        return escape(line.text()).replace('<', '‹').replace('>', '›');
    }

    /** Keeps a user's text from adding lines, mentions and links. */
    private static String escape(String text) {
        String visible = text.replaceAll("\\R|\\p{Cc}", " ").replaceAll("\\p{Cf}", "");
        return WORD.matcher(visible).replaceAll(word -> Matcher.quoteReplacement(defang(word.group())))
                .replace("](", "] (").replaceAll("\\B@", "@ ");
    }

    private static String defang(String word) {
        return LIKE_A_URL.matcher(word).find() ? word.replace("://", "[:]//").replace(".", "[.]") : word;
    }
}
