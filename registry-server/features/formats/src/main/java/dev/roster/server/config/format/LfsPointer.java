package dev.roster.server.config.format;

import java.util.regex.Pattern;

/** Recognizes the text that Git LFS commits in place of a file ({@code docs/spec.md} of git-lfs). */
public final class LfsPointer {
    public static final String PROBLEM = "is a Git LFS pointer, not the file's content";

    private static final int MAX_CHARACTERS = 1024;
    private static final Pattern START = Pattern
            .compile("version https://(?:git-lfs|hawser)\\.github\\.com/spec/v1\\R");

    private LfsPointer() {}

    public static boolean matches(String text) {
        return text.length() < MAX_CHARACTERS && START.matcher(text).lookingAt() && text.contains("oid sha256:");
    }
}
