package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemName;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the files of a request come from, as far as the caller knows.
 *
 * @param folder the folder that has them, from the top of their repository or else from the working folder; empty for
 *     that top, null for an archive from anywhere
 * @param file the name of the body if that is one file, null if it has none
 * @param selected whether the user has named each file, so that the folder may have others
 * @param item the item that the user has chosen for them, null to find it
 */
public record FileLocation(@Nullable String folder, @Nullable String file, boolean selected, @Nullable String item) {
    static final FileLocation UNKNOWN = new FileLocation(null, null, false, null);

    /** Rejects invalid values with {@link InvalidArgumentException}. */
    public FileLocation {
        if (folder != null && folder.length() > ImportLimits.MAX_PATH_BYTES) {
            throw new InvalidArgumentException("folder", folder,
                    "at most " + ImportLimits.MAX_PATH_BYTES + " characters");
        }
        folder = ".".equals(folder) ? "" : folder;
        if (file != null && (file.isEmpty() || file.contains("/") || file.length() > ImportLimits.MAX_PATH_BYTES)) {
            throw new InvalidArgumentException("file", file, "the name of a file, without its folder");
        }
        if (item != null) {
            var _ = new ItemName(item);
        }
    }

    FileLocation ofOneFile() {
        return new FileLocation(folder, file, true, item);
    }

    /** Returns a path of the archive with the folder in front. */
    String resolve(String path) {
        return join(Objects.requireNonNullElse(folder, ""), path);
    }

    static String join(String folder, String path) {
        return folder.isEmpty() || path.isEmpty() ? folder + path : folder + "/" + path;
    }
}
