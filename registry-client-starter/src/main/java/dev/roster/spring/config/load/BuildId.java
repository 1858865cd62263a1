package dev.roster.spring.config.load;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.logging.LogFactory;

/** Identifies the code on the class path. A jar gives the same result on every machine that it is copied to. */
final class BuildId {

    private BuildId() {}

    static String compute() {
        StringBuilder all = new StringBuilder();
        for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
            try {
                if (!entry.isEmpty()) {
                    describe(Path.of(entry).toRealPath(), all);
                }
            } catch (IOException | UncheckedIOException | InvalidPathException e) {
                LogFactory.getLog(BuildId.class).debug("An entry of the class path cannot be read", e);
            }
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The first jar is the application's own. Libraries have their version in their name, and reading them all takes long. */
    private static void describe(Path entry, StringBuilder all) throws IOException {
        if (Files.isDirectory(entry)) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.map(Path::toFile)
                        .filter(file -> file.getName().endsWith(".class") || file.getName().endsWith(".jar"))
                        .sorted()
                        .forEach(file -> all.append(file.getName()).append(file.length()).append(file.lastModified()));
            }
        } else if (all.isEmpty()) {
            try (ZipFile jar = new ZipFile(entry.toFile())) {
                all.append(jar.stream().mapToLong(ZipEntry::getCrc).sum());
            }
        } else {
            all.append(entry.getFileName()).append(Files.size(entry));
        }
    }
}
