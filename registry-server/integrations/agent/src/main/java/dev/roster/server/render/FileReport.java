package dev.roster.server.render;

import java.nio.file.Path;
import java.util.Locale;

/**
 * The result of the last attempt to update a file.
 *
 * @param name that of its definition, without the extension
 * @param path where it is written
 * @param outcome what happened
 * @param text a readable message with what to do; never quotes the content of a private file
 */
public record FileReport(String name, Path path, Outcome outcome, String text) {

    /** How an attempt ends. */
    public enum Outcome {
        /** An input of the template has not arrived from a server yet. */
        WAITING,
        /** The file is as it should be already. */
        UNCHANGED,
        /** The file was replaced, and the reload command succeeded. */
        WRITTEN,
        /** The template gave no content; the file is as it was. */
        TEMPLATE_FAILED,
        /** The check command rejected the content; the file is unchanged. */
        CHECK_FAILED,
        /** The file could not be read or replaced. */
        WRITE_FAILED,
        /** The file was replaced, but the reload command failed. */
        RELOAD_FAILED;

        /** Returns whether the file's reader has the latest data from the servers. */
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
