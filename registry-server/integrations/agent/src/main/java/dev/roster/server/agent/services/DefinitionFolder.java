package dev.roster.server.agent.services;

import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.services.DefinitionReader.Found;
import dev.roster.server.platform.TypingHints;
import dev.roster.server.registry.name.InstanceKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls a folder of definitions. A change applies once two consecutive polls agree, so a file that is being written or
 * replaced is not seen as broken or deleted. A broken file keeps its previous instances.
 */
public final class DefinitionFolder implements FailureSource {
    /** How often {@link #look} is to be called. */
    public static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** Limit (Agent): Size of a service definition file. */
    private static final int MAX_FILE_BYTES = 256 * 1024;
    private static final Pattern NAMES = Pattern.compile("[^.].*\\.(ya?ml|json)", Pattern.CASE_INSENSITIVE);
    private static final Logger log = LoggerFactory.getLogger(DefinitionFolder.class);

    private final Path folder;
    private final Defaults defaults;
    private final Consumer<List<Definition>> registrations;
    private final Map<Path, List<Found>> good = new TreeMap<>();
    private @Nullable Map<Path, Content> seen;
    private @Nullable Map<Path, Content> applied;
    private volatile List<String> troubles = List.of();

    /**
     * The result of reading a file.
     *
     * @param flaw the read error, or null
     * @param open whether the file or its folder is world-writable
     */
    private record Content(String text, @Nullable String flaw, boolean open) {}

    /** Creates the poller; the owner must call {@link #look} periodically. */
    public DefinitionFolder(Path folder, Defaults defaults, Registrations registrations) {
        this(folder, defaults, registrations.source());
    }

    DefinitionFolder(Path folder, Defaults defaults, Consumer<List<Definition>> registrations) {
        this.folder = folder;
        this.defaults = defaults;
        this.registrations = registrations;
    }

    /** Reads the folder. Not thread-safe. */
    public void look() {
        Map<Path, Content> now = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> NAMES.matcher(file.getFileName().toString()).matches())
                    .forEach(file -> now.put(file, read(file)));
        } catch (IOException | UncheckedIOException e) {
            applied = null;
            say(List.of(folder + " cannot be read, so its instances stay as they are: " + e));
            return;
        }
        boolean steady = seen == null || now.equals(seen);
        seen = now;
        if (steady && !now.equals(applied)) {
            applied = now;
            apply(now);
        }
    }

    private Content read(Path file) {
        if (!Files.isRegularFile(file)) {
            return new Content("", "it is not a regular file", false);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            return bytes.length > MAX_FILE_BYTES
                    ? new Content("", "it has more than 256 KiB; split it", false)
                    : new Content(DecodedText.of(bytes, null).text(), null, isOpen(file) || isOpen(folder));
        } catch (MalformedTextException e) {
            return new Content("", "it " + e.getMessage(), false);
        } catch (IOException e) {
            return new Content("", "it cannot be read (" + e + "); let the agent's user read it", false);
        }
    }

    private static boolean isOpen(Path path) throws IOException {
        PosixFileAttributeView posix = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        return posix != null && posix.readAttributes().permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    private void apply(Map<Path, Content> files) {
        good.keySet().retainAll(files.keySet());
        // Two passes, because an instance may have moved to a file that is read before the one it left.
        var _ = take(files);
        say(take(files));
        registrations.accept(good.values().stream().flatMap(List::stream).map(Found::definition).toList());
    }

    /** Applies the valid files; returns the errors of the others. */
    private List<String> take(Map<Path, Content> files) {
        List<String> flaws = new ArrayList<>();
        files.forEach((file, content) -> {
            String unchanged = ". The file changes nothing until that is fixed";
            if (content.flaw != null) {
                flaws.add(file + ": " + content.flaw + unchanged);
                return;
            }
            try {
                List<Found> found = DefinitionReader.read(content.text, defaults);
                refuseCommandsOfAnybody(found, content);
                refuseDoubles(found, file);
                good.put(file, found);
            } catch (DefinitionException e) {
                flaws.add(
                        file + ", line " + e.line() + ": " + e.getMessage() + TypingHints.of(content.text) + unchanged);
            }
        });
        return flaws;
    }

    private static void refuseCommandsOfAnybody(List<Found> found, Content content) {
        for (Found one : found) {
            if (content.open && one.definition().checks().stream().anyMatch(LocalCheck.Command.class::isInstance)) {
                throw new DefinitionException(one.line(),
                        "a check runs a command, and every user may write the file or its folder; forbid that with chmod o-w");
            }
        }
    }

    private void refuseDoubles(List<Found> found, Path file) {
        Map<InstanceKey, Path> owners = new HashMap<>();
        good.forEach((other, its) -> its.stream().filter(_ -> !other.equals(file))
                .forEach(one -> owners.put(one.definition().key(), other)));
        for (Found one : found) {
            InstanceKey key = one.definition().key();
            Path owner = owners.put(key, file);
            if (owner != null) {
                throw new DefinitionException(one.line(),
                        "the instance " + key.id() + " of " + key.service().name() + " is also in "
                                + owner.getFileName() + ", expected another id");
            }
        }
    }

    private void say(List<String> now) {
        now.stream().filter(trouble -> !troubles.contains(trouble)).forEach(trouble -> log.error("{}", trouble));
        troubles = List.copyOf(now);
    }

    @Override
    public List<String> troubles() {
        return troubles;
    }
}
