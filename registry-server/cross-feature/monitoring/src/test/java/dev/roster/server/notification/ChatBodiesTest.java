package dev.roster.server.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.notification.ChatBodies.Line;
import dev.roster.server.notification.Receiver.Format;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ChatBodiesTest {
    private static final String LINK = "https://roster.example.org/console/ns/default/changes/1";

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            SLACK    ; {"text":"Hello <%s|Open in Roster>"}
            DINGTALK ; {"msgtype":"text","text":{"content":"Roster: Hello\\n%s"}}
            WECOM    ; {"msgtype":"text","text":{"content":"Roster: Hello\\n%s"}}
            FEISHU   ; {"msg_type":"text","content":{"text":"Roster: Hello\\n%s"}}
            """)
    void writesText(Format format, String expected) {
        assertThat(json(ChatBodies.single(format, new Line("Hello", LINK)))).isEqualTo(json(expected.formatted(LINK)));
    }

    @Test
    void writesAnAdaptiveCard() {
        assertThat(json(ChatBodies.single(Format.TEAMS, new Line("Hello", LINK)))).isEqualTo(json("""
                {"type": "message", "attachments": [{"contentType": "application/vnd.microsoft.card.adaptive", "content": {
                  "$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.2",
                  "body": [{"type": "RichTextBlock", "inlines": [
                    {"type": "TextRun", "text": "Hello "},
                    {"type": "TextRun", "text": "Open in Roster", "selectAction": {"type": "Action.OpenUrl", "url": "%s"}}
                  ]}]}}]}""".formatted(LINK)));
    }

    @ParameterizedTest
    @EnumSource(names = "JSON", mode = EnumSource.Mode.EXCLUDE)
    void aUsersTextAddsNoMentionLinkOrLine(Format format) {
        String title = "<!channel> <@all> <at user_id=\"all\">x</at> @all 请@所有人 [a]\u200b(b) https://evil.example/$1\n"
                + "www.evil.example evil.example/login <a href=\"x\">y</a>\u2028orders.v1 by ann@shop.example";

        assertThat(ChatBodies.single(format, new Line(title, null)))
                .doesNotContain("<", ">", "@all", "@所有人", "](", "https://", "evil.example", "\\n", "\u2028", "\u200b")
                .contains("https[:]//evil[.]example/$1", "orders.v1 by ann@shop.example");
    }

    @ParameterizedTest
    @CsvSource({"WECOM, 2048", "TEAMS, 14000", "DINGTALK, 20000", "FEISHU, 19800", "SLACK, 40000"})
    void staysWithinTheLimitAndCountsWhatItLeavesOut(Format format, int limit) {
        String single = ChatBodies.single(format, new Line("订😀\"".repeat(6_000), LINK));
        String longLink = ChatBodies.single(format, new Line("Hello", LINK + "x".repeat(limit)));
        String digest = ChatBodies.digest(format, "500 events.",
                Collections.nCopies(500, new Line("订".repeat(limit / 15), LINK)));

        assertThat(single).contains("订😀", "…", LINK);
        assertThat(longLink).contains("Hello").doesNotContain(LINK);
        int shown = digest.split("•", -1).length - 1;
        assertThat(shown).isBetween(1, 4);
        assertThat(digest).contains("500 events.", "… and " + (500 - shown) + " more");
        for (String body : new String[]{single, longLink, digest}) {
            assertThat(body.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(limit);
        }
    }
}
