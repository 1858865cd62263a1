package dev.roster.server.registry.name;

import java.net.InetAddress;
import java.util.regex.Pattern;

/** Validates the host of an instance, without a DNS lookup. */
public final class HostName {

    /**
     * Limit (Service discovery): Characters of a host name.
     *
     * <p>RFC 1035 section 2.3.4, as text without the final dot.
     */
    private static final int MAX_CHARACTERS = 253;

    /** Labels of RFC 1123, and underscores, which container networks use in names. */
    private static final String LABEL = "[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";

    private static final Pattern DNS_NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");

    /** A name whose last label is a number would be taken for an IPv4 address by URL parsers. */
    private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?[0-9]+");

    private HostName() {}

    public static boolean isValid(String text) {
        if (text.isEmpty() || text.length() > MAX_CHARACTERS) {
            return false;
        }
        if (isIpv4(text)) {
            return true;
        }
        if (text.indexOf(':') >= 0) {
            return isAddress(text);
        }
        return DNS_NAME.matcher(text).matches() && !ENDS_IN_NUMBER.matcher(text).matches();
    }

    /** A plain loop, since hosts are validated on every read from the store. */
    private static boolean isIpv4(String text) {
        int dots = 0;
        int digits = 0;
        int octet = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '.' && digits > 0) {
                dots++;
                digits = 0;
                octet = 0;
            } else {
                octet = octet * 10 + c - '0';
                if (c < '0' || c > '9' || ++digits > 3 || octet > 255) {
                    return false;
                }
            }
        }
        return dots == 3 && digits > 0;
    }

    private static boolean isAddress(String text) {
        // Brackets belong to URLs, a scope means something on one machine only.
        if (text.indexOf('[') >= 0 || text.indexOf('%') >= 0) {
            return false;
        }
        try {
            InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
