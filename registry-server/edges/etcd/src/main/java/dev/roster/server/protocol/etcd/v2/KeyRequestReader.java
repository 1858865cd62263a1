package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.etcd2.NodeChange;
import dev.roster.server.kv.etcd2.NodeChange.Condition;
import dev.roster.server.kv.etcd2.NodeChange.Content;
import dev.roster.server.kv.etcd2.NodePath;
import dev.roster.server.kv.etcd2.NodeWatch;
import dev.roster.server.protocol.etcd.v2.KeyError.Code;
import dev.roster.server.protocol.port.HttpExchange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads one request at {@code /v2/keys}. As in etcd, every parameter is checked whether the method uses it or not, and in its order. */
final class KeyRequestReader {

    private final String method;
    private final Map<String, List<String>> parameters = new HashMap<>();

    private KeyRequestReader(HttpExchange exchange) {
        method = exchange.method();
        try {
            parameters.putAll(exchange.query());
            if (method.equals("PUT") || method.equals("POST")) {
                parameters.putAll(exchange.form());
            }
        } catch (IllegalArgumentException e) {
            throw new KeyError(Code.INVALID_FORM, "invalid URL escape");
        }
    }

    /** Throws {@link KeyError} where etcd rejects it, {@link InvalidArgumentException} beyond Roster's limits. */
    static KeyRequest read(HttpExchange exchange, String key) {
        if (key.indexOf('\uFFFD') >= 0) {
            // Different keys would become one.
            throw new InvalidArgumentException("key", key, "text in UTF-8");
        }
        return new KeyRequestReader(exchange).request(key.isEmpty() ? NodePath.ROOT : new NodePath("/" + key));
    }

    private KeyRequest request(NodePath path) {
        long previousIndex = number("prevIndex", Code.INVALID_INDEX);
        long waitIndex = number("waitIndex", Code.INVALID_INDEX);
        List.of("recursive", "sorted", "wait", "dir", "quorum", "stream").forEach(this::flag);
        if (flag("wait") && !method.equals("GET")) {
            throw new KeyError(Code.INVALID_FIELD, "\"wait\" can only be used with GET requests");
        }
        if (parameters.containsKey("prevValue") && text("prevValue").isEmpty()) {
            throw new KeyError(Code.EMPTY_PREVIOUS_VALUE, "\"prevValue\" cannot be empty");
        }
        Condition condition = new Condition(text("prevValue"), previousIndex);
        boolean terse = flag("noValueOnSuccess");
        Duration ttl = text("ttl").isEmpty() ? null : Duration.ofSeconds(number("ttl", Code.INVALID_TTL));
        boolean exists = flag("prevExist", "prevExist");
        Content content = content(ttl);
        return switch (method) {
            case "PUT" -> new KeyRequest.Write(put(path, content, condition, exists), terse);
            case "POST" -> new KeyRequest.Write(new NodeChange.AppendNode(path, content), terse);
            case "DELETE" ->
                new KeyRequest.Write(new NodeChange.DeleteNode(path, flag("dir"), flag("recursive"), condition), false);
            default -> flag("wait") && !flag("quorum")
                    ? new KeyRequest.Wait(
                            new NodeWatch.Scope(path, flag("recursive"), waitIndex < 0 ? Long.MAX_VALUE : waitIndex),
                            flag("stream"))
                    : new KeyRequest.Get(path, flag("recursive"), flag("quorum"));
        };
    }

    private Content content(@Nullable Duration ttl) {
        boolean refresh = flag("refresh", "refresh");
        if (refresh && !text("value").isEmpty()) {
            throw new KeyError(Code.REFRESH_WITH_VALUE, "A value was provided on a refresh");
        }
        if (refresh && ttl == null) {
            throw new KeyError(Code.REFRESH_WITHOUT_TTL, "No TTL value set");
        }
        return new Content(text("value"), flag("dir"), ttl, refresh);
    }

    private NodeChange put(NodePath path, Content content, Condition condition, boolean exists) {
        if (parameters.containsKey("prevExist") && !exists) {
            return new NodeChange.CreateNode(path, content);
        }
        return exists || !condition.isNone()
                ? new NodeChange.UpdateNode(path, content, condition)
                : new NodeChange.SetNode(path, content);
    }

    private String text(String name) {
        return parameters.getOrDefault(name, List.of("")).getFirst();
    }

    /** Returns an unsigned 64-bit number; 0 if it is absent. */
    private long number(String name, Code refusal) {
        if (!parameters.containsKey(name)) {
            return 0;
        }
        try {
            // Java would take a plus sign, and the digits of other scripts.
            if (text(name).chars().allMatch(c -> c >= '0' && c <= '9')) {
                return Long.parseUnsignedLong(text(name));
            }
            throw invalid(refusal, quoted(name));
        } catch (NumberFormatException e) {
            throw invalid(refusal, quoted(name));
        }
    }

    private boolean flag(String name) {
        return flag(name, quoted(name));
    }

    private boolean flag(String name, String shown) {
        return parameters.containsKey(name) && switch (text(name)) {
            case "1", "t", "T", "true", "True", "TRUE" -> true;
            case "0", "f", "F", "false", "False", "FALSE" -> false;
            default -> throw invalid(Code.INVALID_FIELD, shown);
        };
    }

    private static String quoted(String name) {
        return '"' + name + '"';
    }

    private static KeyError invalid(Code code, String shown) {
        return new KeyError(code, "invalid value for " + shown);
    }
}
