package dev.roster.server.notification;

import dev.roster.server.notification.Receiver.Format;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds a chat's error code in a response body, where some chats put it even with status 200. Only the code is passed
 * on, because the chat's message may quote the URL with its token.
 */
final class ChatResponses {
    /** Rate limits count messages per minute. */
    private static final Duration RATE_WINDOW = Duration.ofMinutes(1);
    private static final Map<String, Format> HOSTS = Map.of("oapi.dingtalk.com", Format.DINGTALK, "open.feishu.cn",
            Format.FEISHU, "open.larksuite.com", Format.FEISHU, "qyapi.weixin.qq.com", Format.WECOM);
    private static final Map<Format, Set<Long>> BUSY = Map.of(Format.DINGTALK,
            Set.of(-1L, 130_101L, 410_100L, 660_026L),
            Format.FEISHU, Set.of(11_232L), Format.WECOM, Set.of(-1L, 45_009L, 45_033L));
    private static final Map<String, String> FIXES = Map.of(
            "DINGTALK 310000", "check the secret, the clock, and the bot's keywords and allowed addresses",
            "FEISHU 19021", "check the secret and the clock", "FEISHU 19022", "check the bot's allowed addresses",
            "FEISHU 19024", "add Roster to the bot's keywords", "WECOM 93000", "check the key in the URL");
    private static final Pattern TEAMS_ERROR = Pattern.compile("endpoint returned HTTP error ([45]\\d\\d)");
    private static final Pattern SLACK_ERROR = Pattern.compile("[a-z_]{3,40}");

    private final Format configured;
    private final Format chat;
    private final URI url;

    /** The host decides if it is a chat's, so that a receiver with the wrong format does not seem to work. */
    ChatResponses(Format configured, URI url) {
        this.configured = configured;
        this.chat = HOSTS.getOrDefault(String.valueOf(url.getHost()).toLowerCase(Locale.ROOT), configured);
        this.url = url;
    }

    /** Returns whether the body may hold an error. That of a program is not read. */
    boolean readsBody() {
        return chat != Format.JSON;
    }

    /** Returns whether only the body can confirm a delivery. */
    boolean needsBody() {
        return BUSY.containsKey(chat);
    }

    /** Returns the failure that a body reports, or nothing if the status decides. */
    Optional<Attempt> failure(int status, String body) {
        return switch (chat) {
            case JSON -> Optional.empty();
            case SLACK -> slack(status, body);
            case TEAMS -> teams(status, body);
            case DINGTALK, FEISHU, WECOM -> numbered(status, json(body));
        };
    }

    private Optional<Attempt> numbered(int status, JsonNode body) {
        JsonNode code = body.path(chat != Format.FEISHU ? "errcode" : body.has("code") ? "code" : "StatusCode");
        if (!code.isIntegralNumber() || !code.canConvertToLong()) {
            return status / 100 == 2
                    ? Optional.of(new Attempt("it answered " + status + " without the result code of the format "
                            + name(chat) + "; check its URL and format", false, Duration.ZERO))
                    : Optional.empty();
        }
        long number = code.longValue();
        if (number == 0) {
            return Optional.empty();
        }
        // Feishu uses 9499 both for a malformed request and for its rate limit.
        boolean busy = BUSY.getOrDefault(chat, Set.of()).contains(number)
                || (number == 9_499 && body.path("msg").toString().contains("too many"));
        String fix = chat != configured ? "set its format to " + name(chat) : FIXES.get(chat + " " + number);
        return Optional.of(rejected(status, Long.toString(number), busy, fix == null ? "" : "; " + fix));
    }

    /** Workflows report errors by status. The older connectors pass on the status of Teams as text. */
    private static Optional<Attempt> teams(int status, String body) {
        Matcher error = TEAMS_ERROR.matcher(body);
        return error.find()
                ? Optional.of(rejected(status, error.group(1), error.group(1).matches("429|5.."), ""))
                : Optional.empty();
    }

    /** Incoming webhooks send an error's name with a status of 4xx; Slack's API and compatible chats send JSON. */
    private Optional<Attempt> slack(int status, String body) {
        JsonNode json = json(body);
        boolean denies = !json.path("ok").asBoolean(true) || !json.path("success").asBoolean(true);
        String code = denies ? json.path("error").asString("") : body.strip();
        boolean isShown = SLACK_ERROR.matcher(code).matches() && !url.toString().contains(code);
        if (isShown && (denies || status / 100 != 2)) {
            return Optional.of(rejected(status, code, code.matches("rate_?limited"), ""));
        }
        return denies && status / 100 == 2
                ? Optional.of(new Attempt("it answered " + status + " with an error", false, Duration.ZERO))
                : Optional.empty();
    }

    private static Attempt rejected(int status, String code, boolean busy, String fix) {
        return new Attempt(
                "it answered " + status + " with the error code " + code + (busy ? " (rate limit or overload)" : fix),
                busy, busy ? RATE_WINDOW : Duration.ZERO);
    }

    private static JsonNode json(String body) {
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    private static String name(Format format) {
        return format.name().toLowerCase(Locale.ROOT);
    }
}
