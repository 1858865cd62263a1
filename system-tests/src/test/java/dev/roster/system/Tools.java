package dev.roster.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Programs of this machine that some tests need; docs/operating/tools.md lists them. */
public final class Tools {

    private Tools() {}

    /**
     * Goes on only where a program is. On a developer's machine the test is skipped and says so; in CI it fails, because there
     * nobody would notice.
     *
     * @return where it is
     */
    public static Path require(String program) {
        Optional<Path> found = Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program)).filter(Files::isExecutable).findFirst();
        return orSkip(found, program + " is missing: bin/install-tools installs it");
    }

    /** Like {@link #require}, for a program that {@code bin/install-tools long} installs from conda-forge. */
    public static Path requireFromConda(String program) {
        return requireFromConda("conda", program);
    }

    /** Does the same for a program in another of that script's folders. */
    public static Path requireFromConda(String folder, String program) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path file = Path.of(home, ".cache", "roster", folder, "bin", program);
        return orSkip(Optional.of(file).filter(Files::isExecutable),
                file + " is missing: 'bin/install-tools long' installs it with micromamba");
    }

    private static Path orSkip(Optional<Path> found, String problem) {
        if (found.isEmpty() && "true".equals(System.getenv("CI"))) {
            throw new AssertionError(problem);
        }
        return found.orElseGet(() -> Assumptions.abort("SKIPPED: " + problem + " (docs/operating/tools.md)"));
    }
}
