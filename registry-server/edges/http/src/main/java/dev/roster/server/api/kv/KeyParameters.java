package dev.roster.server.api.kv;

import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Tree;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the parameters that key requests share. */
final class KeyParameters {

    /** The placeholder path for a key that is given as a query parameter. */
    private static final String ELSEWHERE = "-";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern LEASE = Pattern.compile("(?!0+$)\\p{XDigit}{1,16}");

    private KeyParameters() {}

    /** Reads the tree that this API writes. */
    static Tree tree(String namespace) {
        return Tree.keys(new NamespaceName(namespace));
    }

    static Tree tree(String namespace, @Nullable String kind) {
        return kind == null ? tree(namespace) : Tree.of(new NamespaceName(namespace), Tree.Kind.parse(kind));
    }

    /**
     * Reads a key.
     *
     * @param path what follows {@code /keys}, with the slash
     */
    static Key key(String path, @Nullable String parameter) {
        String rest = path.isEmpty() ? path : path.substring(1);
        if (parameter != null && !rest.equals(ELSEWHERE)) {
            throw ProblemException.invalidArgument("key", parameter, "this parameter only with the path /keys/-");
        }
        if (rest.isEmpty()) {
            throw ProblemException.invalidArgument("key", null, "a key after /keys/; GET /keys lists them");
        }
        return KeyRecords.key("key", parameter == null ? rest : parameter);
    }

    /** Reads a prefix; null stands for all keys. */
    static @Nullable Key prefix(@Nullable String text) {
        return text == null || text.isEmpty() ? null : KeyRecords.key("prefix", text);
    }

    static long number(String field, String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw ProblemException.invalidArgument(field, text, "an integer, 0 or more");
        }
        return Long.parseLong(text);
    }

    static @Nullable Revision revision(@Nullable String text) {
        return text == null ? null : new Revision(number("revision", text));
    }

    static int valueBytes(@Nullable String text) {
        return text == null ? KeyRecords.WHOLE : Math.clamp(number("valueBytes", text), 0, KeyRecords.WHOLE);
    }

    /** Reads a TTL. Only whole seconds are allowed, since etcd clients cannot be given fractions. */
    static Duration ttl(String text) {
        String expected = "whole seconds, such as 30 or PT30S";
        try {
            Duration ttl = Duration.parse(NUMBER.matcher(text).matches() ? "PT" + text + "S" : text);
            if (ttl.toNanosPart() != 0) {
                throw ProblemException.invalidArgument("ttl", text, expected);
            }
            return ttl;
        } catch (DateTimeParseException e) {
            throw ProblemException.invalidArgument("ttl", text, expected);
        }
    }

    static LeaseId lease(String field, String text) {
        if (!LEASE.matcher(text).matches()) {
            throw ProblemException.invalidArgument(field, text,
                    "the id of a lease: up to 16 hexadecimal digits, not 0");
        }
        return new LeaseId(HexFormat.fromHexDigitsToLong(text));
    }

    static Value value(String field, byte[] bytes) {
        if (bytes.length > KeyLimits.MAX_VALUE_BYTES) {
            throw ProblemException.invalidArgument(field, bytes.length + " bytes",
                    "at most " + KeyLimits.MAX_VALUE_BYTES + " bytes");
        }
        return Value.of(bytes);
    }
}
