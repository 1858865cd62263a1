package dev.roster.server.distribution;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Replaces this JVM by a new one with {@code execv}, as a launcher script would. The process id, the environment and
 * the standard streams stay, so signals and exit codes need no forwarding, and no second JVM takes memory.
 */
final class ProcessRestart {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final Charset ENCODING = Charset.forName(System.getProperty("native.encoding"));

    private ProcessRestart() {}

    static boolean isSupported() {
        return !System.getProperty("os.name").startsWith("Windows");
    }

    /**
     * Runs this process's command line again, with options before its own. Files and variables with options are read
     * again instead of being spelled out, since they may hold passwords. Does not return.
     */
    static void withOptions(List<String> options) throws IOException {
        List<byte[]> words = commandLine();
        words.addAll(1, encode(options));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment argv = arena.allocate(ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                argv.setAtIndex(ADDRESS, i, terminated(arena, words.get(i)));
            }
            execv(terminated(arena, Distribution.java().toString().getBytes(ENCODING)), argv);
        }
    }

    @SuppressWarnings("restricted") // The jar's manifest and jvm.options allow native access.
    private static void execv(MemorySegment program, MemorySegment argv) throws IOException {
        Linker linker = Linker.nativeLinker();
        MethodHandle execv = linker.downcallHandle(linker.defaultLookup().findOrThrow("execv"),
                FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
        int result;
        try {
            result = (int) execv.invokeExact(program, argv);
        } catch (Throwable e) {
            throw new IOException("execv could not be called", e);
        }
        throw new IOException("execv returned " + result);
    }

    /** On Linux these are the exact bytes. {@link ProcessHandle} would drop empty words and long lines there. */
    private static List<byte[]> commandLine() throws IOException {
        List<byte[]> words = new ArrayList<>();
        if (!Files.exists(COMMAND_LINE)) {
            words.addAll(encode(List.of(Distribution.java().toString())));
            words.addAll(encode(List.of(ProcessHandle.current().info().arguments()
                    .orElseThrow(() -> new IOException("the command line is unknown")))));
            return words;
        }
        byte[] line = Files.readAllBytes(COMMAND_LINE);
        int start = 0;
        for (int i = 0; i < line.length; i++) {
            if (line[i] == 0) {
                words.add(Arrays.copyOfRange(line, start, i));
                start = i + 1;
            }
        }
        // An emulator such as QEMU or Rosetta may show its own command line.
        if (words.size() < 2 || !new String(words.getFirst(), ENCODING).endsWith("java")) {
            throw new IOException("this process was not started as 'java'");
        }
        return words;
    }

    private static List<byte[]> encode(List<String> words) {
        return words.stream().map(word -> word.getBytes(ENCODING)).toList();
    }

    private static MemorySegment terminated(Arena arena, byte[] word) {
        return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(word, word.length + 1));
    }
}
