package dev.roster.server.render;

import java.nio.file.Path;
import java.util.Locale;

/**
 * What came of the last attempt to bring a file up to date.
 *
 * @param name that of its definition, without the extension
 * @param path where it is written
 * @param outcome what happened
 * @param text the same for a person, with what to do; it has nothing of the content of a private file
 */
public record FileReport(String name, Path path, Outcome outcome, String text) {

    /** How an attempt ends. */
    public enum Outcome {
        /** Something that the template reads has not been told by a server yet. */
        WAITING,
        /** The file is as it should be already. */
        UNCHANGED,
        /** The file was replaced, and the command after it has succeeded. */
        WRITTEN,
        /** The template gave no content; the file is as it was. */
        TEMPLATE_FAILED,
        /** The content was refused by the check; the file is as it was. */
        CHECK_FAILED,
        /** The file could not be read or replaced. */
        WRITE_FAILED,
        /** The file was replaced, but the command after it has failed. */
        RELOAD_FAILED;

        /** Tells whether the file's reader has what the servers have told. */
        public boolean isCurrent() {
            return this == UNCHANGED || this == WRITTEN;
        }

        String tag() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return name + ": " + text;
    }
}
