package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.HexFormat;

/** The store keys of configuration; see the package documentation. */
final class ConfigKeys {
    private static final String HEAD = "config/head/";
    private static final String DELETED = "config/deleted/";
    private static final String VERSION = ImageFile.COLD_PREFIX.utf8();
    private static final String STAGED = "config/staged/";
    private static final String RULES = "config/rules/";
    private static final String HISTORY = "config/history/";
    private static final String DETAILS = "config/details/";
    private static final String UNREVIEWED = "config/unreviewed/";
    private static final String REVIEWED = "config/reviewed/";
    private static final int NUMBER_DIGITS = 16;

    private ConfigKeys() {}

    static Key head(ItemKey item) {
        return Key.of(HEAD + item);
    }

    static Key deleted(ItemKey item) {
        return Key.of(DELETED + item);
    }

    /** Returns the range of the deleted items of a namespace whose name begins with a text. */
    static KeyRange deletions(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(DELETED + namespace + '/' + prefix);
    }

    static KeyRange deletions() {
        return KeyRange.prefix(DELETED);
    }

    static Key staged(ItemKey item) {
        return Key.of(STAGED + item);
    }

    static Key first(ItemKey item) {
        return Key.of("config/first/" + item);
    }

    static Key rules(NamespaceName namespace) {
        return Key.of(RULES + namespace);
    }

    static Key historyPolicy(NamespaceName namespace) {
        return Key.of(HISTORY + namespace);
    }

    static Key details(ItemKey item) {
        return Key.of(DETAILS + item);
    }

    /** Returns the range of the details of all items. */
    static KeyRange details() {
        return KeyRange.prefix(DETAILS);
    }

    static KeyRange details(NamespaceName namespace) {
        return KeyRange.prefix(DETAILS + namespace + '/');
    }

    /** Reads the key of details. */
    static ItemKey readDetails(Key key) {
        return read(key.utf8().substring(DETAILS.length()));
    }

    static Key version(ItemKey item, long version) {
        return Key.of(VERSION + item + '/' + HexFormat.of().toHexDigits(version));
    }

    static Key unreviewed(ItemKey item, long version) {
        return Key.of(UNREVIEWED + item + '/' + HexFormat.of().toHexDigits(version));
    }

    static Key reviewed(ItemKey item, long version) {
        return Key.of(REVIEWED + item + '/' + HexFormat.of().toHexDigits(version));
    }

    static KeyRange unreviewed() {
        return KeyRange.prefix(UNREVIEWED);
    }

    /** Returns the range of a namespace's emergency publications that await review. */
    static KeyRange unreviewed(NamespaceName namespace) {
        return KeyRange.prefix(UNREVIEWED + namespace + '/');
    }

    /** Returns the range of an item's emergency publications that await review, both bounds inclusive. */
    static KeyRange unreviewed(ItemKey item, long first, long last) {
        return new KeyRange(unreviewed(item, first), KeyRange.of(unreviewed(item, last)).to());
    }

    /** Returns the range of an item's reviewed emergency publications, both bounds inclusive. */
    static KeyRange reviewed(ItemKey item, long first, long last) {
        return new KeyRange(reviewed(item, first), KeyRange.of(reviewed(item, last)).to());
    }

    /** Parses the item from the key of an emergency publication. */
    static ItemKey readEmergency(Key key) {
        String text = key.utf8();
        String prefix = text.startsWith(REVIEWED) ? REVIEWED : UNREVIEWED;
        return read(text.substring(prefix.length(), text.length() - NUMBER_DIGITS - 1));
    }

    /** Parses the version from the key of an emergency publication. */
    static long readEmergencyVersion(Key key) {
        String text = key.utf8();
        return HexFormat.fromHexDigitsToLong(text, text.length() - NUMBER_DIGITS, text.length());
    }

    /** Returns the range of the current versions of all items. */
    static KeyRange heads() {
        return KeyRange.prefix(HEAD);
    }

    /** Returns the range of the current versions of all items of a namespace. */
    static KeyRange heads(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(HEAD + namespace + '/' + prefix);
    }

    /** Returns the range of all versions of all items. */
    static KeyRange versions() {
        return KeyRange.prefix(VERSION);
    }

    /** Returns the range of all versions of all items of a namespace. */
    static KeyRange versions(NamespaceName namespace) {
        return KeyRange.prefix(VERSION + namespace + '/');
    }

    /** Returns the range of all versions of an item. */
    static KeyRange versions(ItemKey item) {
        return KeyRange.prefix(VERSION + item + '/');
    }

    /** Returns the range of the versions of an item between two numbers, both included. */
    static KeyRange versions(ItemKey item, long first, long last) {
        return new KeyRange(version(item, first), KeyRange.of(version(item, last)).to());
    }

    /** Reads the key of a current version. */
    static ItemKey readHead(Key key) {
        String text = key.utf8();
        // A deleted item has a deletion key instead of a head key.
        return read(text.substring((text.startsWith(DELETED) ? DELETED : HEAD).length()));
    }

    /** Reads the key of a version; the number is in the value. */
    static ItemKey readVersion(Key key) {
        String text = key.utf8();
        return read(text.substring(VERSION.length(), text.length() - NUMBER_DIGITS - 1));
    }

    /** Reads namespace and name, with a slash between. */
    static ItemKey read(String path) {
        int slash = path.indexOf('/');
        return new ItemKey(new NamespaceName(path.substring(0, slash)), new ItemName(path.substring(slash + 1)));
    }
}
