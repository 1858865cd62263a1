package dev.roster.console.catalog;

import dev.roster.api.config.PropertyOrigin;
import dev.roster.console.layout.Address;

/**
 * A value with a link to the line that sets it.
 *
 * @param value its beginning, if it is longer than a table shows well
 * @param place such as {@code orders:12}
 * @param gray whether it is from the version of a gray release
 */
record Origin(String value, String place, String address, boolean gray) {
    private static final int MAX_VALUE_CHARS = 300;

    /** Leads to the item, with the notes for the same application. */
    static Origin of(String namespace, PropertyOrigin origin, Target target) {
        return origin.gray()
                ? inVersion(namespace, origin)
                : on(target.on(Address.of(namespace, "configs", origin.item())), origin);
    }

    /** Leads to the very version. */
    static Origin inVersion(String namespace, PropertyOrigin origin) {
        return on(Address.of(namespace, "configs", origin.item(), "versions", Long.toString(origin.version())), origin);
    }

    private static Origin on(Address page, PropertyOrigin origin) {
        int line = origin.line();
        return new Origin(Listing.cut(origin.value(), MAX_VALUE_CHARS), origin.item() + ":" + line,
                page.with("line", line > Listing.MAX_LINES ? line : null) + "#L" + line, origin.gray());
    }
}
