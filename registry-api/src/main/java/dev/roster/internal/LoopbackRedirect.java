package dev.roster.internal;

import java.net.URI;
import java.util.regex.Pattern;

/** The redirect URIs at which the command line can listen. The server checks its setting by the same rule. */
public final class LoopbackRedirect {
    private static final Pattern FORM = Pattern.compile("http://(127\\.0\\.0\\.1|localhost)(:\\d{1,5})?(/[\\w./-]*)?");

    private LoopbackRedirect() {}

    /** Returns whether a text is such a URI. */
    public static boolean isValid(String uri) {
        return FORM.matcher(uri).matches() && URI.create(uri).getPort() <= 65_535;
    }
}
