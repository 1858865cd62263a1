package dev.roster.internal;

import java.util.Locale;

/** Names environment variables after properties. */
public final class EnvironmentNames {
    private EnvironmentNames() {}

    /** Converts {@code db.hosts[0]} to {@code DB_HOSTS_0}. Different properties can get the same name. */
    public static String of(String property) {
        String letters = property.replace("]", "").replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
        return letters.isEmpty() || Character.isDigit(letters.charAt(0)) ? "_" + letters : letters;
    }
}
