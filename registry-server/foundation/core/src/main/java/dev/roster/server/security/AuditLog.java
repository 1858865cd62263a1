package dev.roster.server.security;

import dev.roster.server.security.AuditSink.Deed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Records actions: durably through a sink, and as one line each on the logger {@code roster.audit}, with
 * {@code key=value} pairs in a fixed order. Values are quoted and escaped where needed, to prevent log injection.
 * Thread-safe.
 */
public final class AuditLog {

    /** The logger name, by which operators can route the audit lines. */
    public static final String LOGGER = "roster.audit";

    /** The outcome of a successful action. */
    public static final String DONE = "done";

    /** The outcome of a denied action. */
    static final String FORBIDDEN = "forbidden";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);
    private static final int MAX_VALUE_CHARACTERS = 256;
    private static final Pattern TOKEN = Pattern.compile("rst_[A-Za-z0-9_-]{43}");

    private final AuditSink sink;
    private final AuditSink live;

    /** Creates a log that only writes lines. */
    public AuditLog() {
        this(_ -> {}, _ -> {});
    }

    /**
     * Creates the log.
     *
     * @param sink receives the records that were not stored with a change
     * @param live receives all records
     */
    public AuditLog(AuditSink sink, AuditSink live) {
        this.sink = sink;
        this.live = live;
    }

    /** Logs the outcome of an action, and stores it unless it was stored with the change. */
    public void record(AuditContext.Act act, String outcome) {
        if (act.isPreview() && !act.isStored()) {
            return;
        }
        Deed deed = Deed.of(act, outcome);
        if (!act.isStored() || !outcome.equals(DONE)) {
            sink.add(deed);
        }
        live.add(deed);
        line(act.caller(), deed, new TreeMap<>(act.target()));
    }

    /**
     * Records an action that has no {@code AuditContext.Act}.
     *
     * @param action object and verb, such as {@code config.publish}
     * @param target what it was done to, by name; in the order of the map
     * @param outcome {@code done}, or the code of the problem
     */
    public void record(Caller caller, String action, Map<String, String> target, String outcome) {
        Deed deed = new Deed(caller, null, caller.address(), action, target, outcome, List.of(), MDC.get("requestId"),
                AuditContext.allowedBy());
        sink.add(deed);
        live.add(deed);
        line(caller, deed, target);
    }

    private static void line(Caller caller, Deed deed, Map<String, String> target) {
        StringBuilder line = new StringBuilder(320);
        pair(line, "action", deed.action());
        pair(line, "outcome", deed.outcome());
        pair(line, "caller", caller.name());
        pair(line, "role", caller.rights().highest().label());
        TokenId token = caller.token();
        if (token != null) {
            pair(line, "token", token.value());
        }
        ExternalIdentity voucher = caller.voucher();
        if (voucher != null) {
            pair(line, "provider", voucher.provider());
        }
        finish(line, caller.address(), target, deed.allowedBy());
    }

    /**
     * Records a failed login.
     *
     * @param claimed the name that was claimed, in whatever form
     */
    void refused(String claimed, String address, String outcome) {
        Deed deed = new Deed(null, claimed, address, "login", Map.of(), outcome, List.of(), MDC.get("requestId"), null);
        sink.add(deed);
        live.add(deed);
        StringBuilder line = new StringBuilder(160);
        pair(line, "action", "login");
        pair(line, "outcome", outcome);
        pair(line, "claimed", withoutTokens(claimed));
        finish(line, address, Map.of(), null);
    }

    private static void finish(StringBuilder line, String address, Map<String, String> target,
            @Nullable String allowedBy) {
        pair(line, "address", address);
        target.forEach((name, value) -> pair(line, "target." + name, withoutTokens(value)));
        String requestId = MDC.get("requestId");
        if (requestId != null) {
            pair(line, "requestId", requestId);
        }
        if (allowedBy != null) {
            pair(line, "allowedBy", allowedBy);
        }
        log.info(line.toString());
    }

    /** Masks the tokens in a text, such as one that was sent as the user name or in place of its id. */
    static String withoutTokens(String text) {
        return text.contains("rst_") ? TOKEN.matcher(text).replaceAll("rst_***") : text;
    }

    private static void pair(StringBuilder line, String name, String value) {
        if (!line.isEmpty()) {
            line.append(' ');
        }
        line.append(name).append('=');
        appendValue(line, value);
    }

    private static void appendValue(StringBuilder line, String value) {
        if (!value.isEmpty() && value.length() <= MAX_VALUE_CHARACTERS && isPlain(value)) {
            line.append(value);
            return;
        }
        line.append('"');
        for (int i = 0; i < Math.min(value.length(), MAX_VALUE_CHARACTERS); i++) {
            appendEscaped(line, value.charAt(i));
        }
        line.append(value.length() > MAX_VALUE_CHARACTERS ? "…\"" : "\"");
    }

    private static void appendEscaped(StringBuilder line, char c) {
        if (c == '"' || c == '\\') {
            line.append('\\').append(c);
        } else if (c == ' ' || isPlain(c) || Character.isLetterOrDigit(c) || isPrintableAscii(c)) {
            line.append(c);
        } else {
            line.append(String.format("\\u%04x", (int) c));
        }
    }

    private static boolean isPrintableAscii(char c) {
        return c > ' ' && c < 0x7F;
    }

    private static boolean isPlain(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (!isPlain(value.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlain(int c) {
        return c < 0x7F && (Character.isLetterOrDigit(c) || "._:/@()[]-".indexOf(c) >= 0);
    }
}
