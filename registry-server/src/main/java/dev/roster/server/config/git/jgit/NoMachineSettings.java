package dev.roster.server.config.git.jgit;

import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;
import org.jspecify.annotations.Nullable;

/** Keeps JGit from the machine's files of settings, from variables such as {@code GIT_SSH}, and from looking for the program git. */
public final class NoMachineSettings extends SystemReader.Delegate {

    private NoMachineSettings(SystemReader machine) {
        super(machine);
    }

    /** Has JGit use it. JGit has one such reader for the whole process. To be called before JGit or its SSH library is used. */
    public static synchronized void install() {
        // Or the SSH library would make Bouncy Castle a security provider of the whole process.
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

        /** Told nothing, JGit measures for seconds how exact the times of files are. The coarsest value is always safe. */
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
