package dev.roster.server.registry;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Gives the names of other registries a form that Roster accepts. A name that fits stays as it is. Any other becomes its letters and
 * digits and a hash. The results are in stored keys, so they must never change.
 */
public final class ForeignNames {

    /** With the hash it still fits a label of DNS. */
    private static final int KEPT_CHARACTERS = 46;
    private static final int HASH_BYTES = 8;

    private static final Pattern UNSAFE = Pattern.compile("[^A-Za-z0-9]+");
    private static final Pattern AROUND_HOST = Pattern.compile("^\\[|(%[^%\\]]*)?]?$|\\.$");

    private ForeignNames() {}

    /** Returns the name of a service. Its hash ignores case, so that it can be found in any case. */
    public static ServiceName service(String name) {
        return new ServiceName(ServiceName.FORM.accepts(name) ? name : readable(name) + hash(fold(name)));
    }

    /** Returns the id of an instance. */
    public static InstanceId id(String id) {
        return new InstanceId(InstanceId.FORM.accepts(id) ? id : readable(id) + hash(id));
    }

    /** Returns the id of a check. */
    public static CheckId check(String id) {
        return new CheckId(id(id).value());
    }

    /** Returns a host without brackets, scope or final dot. What is still no host becomes a name that never resolves (RFC 6761). */
    public static String host(String host) {
        String bare = AROUND_HOST.matcher(host).replaceAll("");
        return HostName.isValid(bare) ? bare : readable(host) + hash(fold(host)) + ".invalid";
    }

    /** Returns what names have in common that differ only in case. */
    public static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private static String readable(String text) {
        String words = UNSAFE.matcher(text.substring(0, Math.min(text.length(), KEPT_CHARACTERS))).replaceAll(" ")
                .strip();
        return words.isEmpty() ? "" : words.replace(' ', '-') + '-';
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
