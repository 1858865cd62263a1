package dev.roster.server.config.git.jgit;

import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;
import org.jspecify.annotations.Nullable;

/** Isolates JGit from the host's config files, from variables such as {@code GIT_SSH}, and from the git binary. */
public final class NoMachineSettings extends SystemReader.Delegate {

    private NoMachineSettings(SystemReader machine) {
        super(machine);
    }

    /** Installs this as JGit's process-wide system reader. Call before using JGit or its SSH library. */
    public static synchronized void install() {
        // Otherwise the SSH library registers Bouncy Castle as a process-wide security provider.
        System.setProperty("org.apache.sshd.security.provider.BC.useNamed", "false");
        if (!(SystemReader.getInstance() instanceof NoMachineSettings)) {
            SystemReader.setInstance(new NoMachineSettings(SystemReader.getInstance()));
        }
    }

    @Override
    public @Nullable String getenv(String variable) {
        return null;
    }

    @Override
    public String getHostname() {
        return "localhost";
    }

    @Override
    public FileBasedConfig openUserConfig(Config parent, FS fs) {
        return new Fixed(fs);
    }

    @Override
    public FileBasedConfig openSystemConfig(Config parent, FS fs) {
        return new Fixed(fs);
    }

    @Override
    public FileBasedConfig openJGitConfig(Config parent, FS fs) {
        return new Fixed(fs);
    }

    /** Settings without a file. */
    private static final class Fixed extends FileBasedConfig {
        Fixed(FS fs) {
            super(null, fs);
        }

        /** Without this, JGit spends seconds measuring file timestamp resolution. The coarsest value is always safe. */
        @Override
        public @Nullable String getString(String section, @Nullable String subsection, String name) {
            return section.equals("filesystem") ? "2 seconds" : super.getString(section, subsection, name);
        }

        @Override
        public void load() {}

        @Override
        public void save() {}

        @Override
        public boolean isOutdated() {
            return false;
        }

        @Override
        public String toString() {
            return "no settings";
        }
    }
}
