package dev.roster.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What server and console agree on about the names of items. */
public final class ItemNames {
    private static final Pattern FILE = Pattern.compile("(.+)\\.(?:ya?ml|properties)", Pattern.CASE_INSENSITIVE);

    private ItemNames() {}

    /** Returns the name that a starter would import, if a name is that of a Spring file such as {@code payments.yml}. */
    public static Optional<String> withoutExtension(String name) {
        return Optional.of(FILE.matcher(name)).filter(Matcher::matches).map(file -> file.group(1));
    }
}
