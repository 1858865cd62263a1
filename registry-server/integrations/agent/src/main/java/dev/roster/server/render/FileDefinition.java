package dev.roster.server.render;

import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a rendered file.
 *
 * @param name that of the definition's file, without the extension
 * @param to absolute path of the file
 * @param owner null for the user of this process
 * @param group null for the group that new files get
 * @param check run before the file is replaced, null if nothing is
 * @param reload run after that, null if nothing is
 * @param timeout how long the template may run
 * @param settle how long the file's reader may still use the old content after the reload
 * @param minWait the quiet period after a change before rendering
 * @param maxWait the longest delay after a change
 * @param keepWhenEmpty whether a service without callable instances is rendered with its last ones
 */
record FileDefinition(String name, FileTemplate template, Path to, Set<PosixFilePermission> mode,
        @Nullable UserPrincipal owner, @Nullable GroupPrincipal group, @Nullable ShellCommand check,
        @Nullable ShellCommand reload, Duration timeout, Duration settle, Duration minWait, Duration maxWait,
        boolean keepWhenEmpty) {

    /** Returns whether every user of the host may read the file, so that a log may quote it. */
    boolean isPublic() {
        return mode.contains(PosixFilePermission.OTHERS_READ);
    }
}
