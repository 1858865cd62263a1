package dev.roster.server.registry.check;

import dev.roster.server.argument.AddressRange;
import java.util.ArrayList;
import java.util.List;

/**
 * A scheme that embeds an IPv4 address in an IPv6 address and routes to it. IPv4-mapped addresses (RFC 4291 section
 * 2.5.5.2) are omitted, because Java parses them as IPv4.
 *
 * @param range the IPv6 range of the scheme
 * @param certain whether no other scheme has the same range
 * @param places offsets of the IPv4 bytes
 */
record EmbeddedAddress(AddressRange range, boolean certain, List<Integer> places) {

    private static final List<EmbeddedAddress> FORMS = List.of(
            // IPv4-compatible (RFC 4291 section 2.5.5.1), IPv4-translated (RFC 2765 section 2.1), NAT64 (RFC 6052 section 2.1).
            form("::/96", true, 12, 13, 14, 15), form("::ffff:0:0:0/96", true, 12, 13, 14, 15),
            form("64:ff9b::/96", true, 12, 13, 14, 15),
            // Local-use NAT64 (RFC 8215), whose prefix length varies (RFC 6052 section 2.2).
            form("64:ff9b:1::/48", false, 6, 7, 9, 10), form("64:ff9b:1::/48", false, 7, 9, 10, 11),
            form("64:ff9b:1::/48", false, 9, 10, 11, 12), form("64:ff9b:1::/48", false, 12, 13, 14, 15),
            // 6to4 (RFC 3056 section 2).
            form("2002::/16", true, 2, 3, 4, 5));

    private static EmbeddedAddress form(String range, boolean certain, int first, int second, int third, int fourth) {
        return new EmbeddedAddress(AddressRange.parse(range), certain, List.of(first, second, third, fourth));
    }

    /** Returns every IPv4 address that an IPv6 address may stand for. */
    static List<byte[]> in(byte[] address) {
        List<byte[]> found = new ArrayList<>();
        for (EmbeddedAddress form : FORMS) {
            if (form.range.contains(address)) {
                byte[] embedded = new byte[form.places.size()];
                for (int i = 0; i < embedded.length; i++) {
                    embedded[i] = address[form.places.get(i)];
                }
                // Only one of several candidate forms is in use; the others read its zero padding.
                if (form.certain || embedded[0] != 0) {
                    found.add(embedded);
                }
            }
        }
        return found;
    }
}
