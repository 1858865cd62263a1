package dev.roster.server.config.transfer;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * A file of an archive, unpacked only when it is read.
 *
 * @param place where it is in the archive, for people
 * @param path names of folders and of the file, parted by slashes; relative, without {@code .} and {@code ..} unless there is a
 *     flaw
 * @param content unpacks it
 * @param flaw why it is not to be read whatever it is, null if it may be
 */
record ArchiveEntry(String place, String path, Content content, @Nullable ImportError flaw) {

    /** What is in a file. */
    @FunctionalInterface
    interface Content {
        /**
         * Returns the bytes.
         *
         * @throws MalformedEntryException if there are more than {@code most}, or they are damaged
         * @throws UnusableArchiveException if all that was read is too much
         */
        byte[] read(int most);
    }

    ArchiveEntry(String path, Content content) {
        this(path, path, content, null);
    }

    /** Returns the name of the file without its folders. */
    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the folders, parted by slashes; empty at the top. */
    String folder() {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : path.substring(0, slash);
    }

    /** Returns the first folder, null at the top. */
    @Nullable
    String firstFolder() {
        int slash = path.indexOf('/');
        return slash < 0 ? null : path.substring(0, slash);
    }

    /** Returns the same file without a folder that it is in. */
    ArchiveEntry outOf(String outer) {
        return new ArchiveEntry(place, path.substring(outer.length() + 1), content, flaw);
    }

    /** Returns the same file, not to be read. */
    ArchiveEntry with(ImportError found) {
        return new ArchiveEntry(place, path, content, found);
    }

    /** Tells whether the file, or a folder that it is in, has a name that begins with a dot. */
    boolean isHidden() {
        return path.startsWith(".") || path.contains("/.");
    }

    /**
     * Returns the content as text.
     *
     * @param most most bytes
     * @param said what texts are in that are neither marked nor in UTF-8, null if that was not said
     * @throws MalformedEntryException if it cannot be read
     * @throws UnusableArchiveException if all that was read is too much
     */
    DecodedText text(int most, @Nullable Charset said) {
        return DecodedText.of(content.read(most), said);
    }

    /**
     * Returns the text of a file without which the others cannot be understood.
     *
     * @throws UnusableArchiveException if it cannot be read
     */
    String description(int most) {
        try {
            return text(most, null).text();
        } catch (MalformedEntryException e) {
            throw new UnusableArchiveException(place, e.flaw().problem(), e.flaw().expected());
        }
    }
}
