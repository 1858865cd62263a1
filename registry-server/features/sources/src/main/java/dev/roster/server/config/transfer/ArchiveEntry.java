package dev.roster.server.config.transfer;

import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * A file of an archive, unpacked only when it is read.
 *
 * @param place its location in the archive, for messages
 * @param path its slash-separated path; relative and without {@code .} and {@code ..}, unless there is an error
 * @param content unpacks it
 * @param flaw why it must not be read, null if it may be
 */
record ArchiveEntry(String place, String path, Content content, @Nullable ImportError flaw) {

    /** Lazy access to a file's bytes. */
    @FunctionalInterface
    interface Content {
        /**
         * Returns the bytes.
         *
         * @throws MalformedEntryException if there are more than {@code most}, or they are damaged
         * @throws UnusableArchiveException if the total unpacked size exceeds the limit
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

    /** Returns the slash-separated folder path; empty at the top. */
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

    /** Returns the same file relative to an enclosing folder. */
    ArchiveEntry outOf(String outer) {
        return new ArchiveEntry(place, path.substring(outer.length() + 1), content, flaw);
    }

    /** Returns the same file, marked with an error. */
    ArchiveEntry with(ImportError found) {
        return new ArchiveEntry(place, path, content, found);
    }

    /** Returns whether the file, or a folder that it is in, has a name that begins with a dot. */
    boolean isHidden() {
        return path.startsWith(".") || path.contains("/.");
    }

    /**
     * Returns the content as text.
     *
     * @param most maximum bytes
     * @param said the fallback encoding for unmarked text that is not UTF-8, null if not given
     * @throws MalformedEntryException if it cannot be read
     * @throws UnusableArchiveException if the total unpacked size exceeds the limit
     */
    DecodedText text(int most, @Nullable Charset said) {
        return decode(content.read(most), said);
    }

    /** Decodes imported text, or throws a {@link MalformedEntryException} that names the option for its encoding. */
    static DecodedText decode(byte[] bytes, @Nullable Charset said) {
        try {
            return DecodedText.of(bytes, said);
        } catch (MalformedTextException e) {
            String examples = e.line() == null ? "encoding=UTF-16LE" : "encoding=windows-1252 or encoding=GBK";
            throw new MalformedEntryException(new ImportError(e.line(), e.column(), e.problem(),
                    "text in UTF-8, or an explicit encoding, such as " + examples));
        }
    }

    /**
     * Returns the text of a metadata file that the other entries depend on.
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
