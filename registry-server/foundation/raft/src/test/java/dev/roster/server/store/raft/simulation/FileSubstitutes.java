package dev.roster.server.store.raft.simulation;

import dev.roster.server.store.raft.simulation.SimulatedDisk.Kind;
import dev.roster.server.store.raft.simulation.Substitutes.Instance;
import dev.roster.server.store.raft.simulation.Substitutes.Static;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link Substitutes} for file operations. They pass each one to the {@link SimulatedDisk} of the running process. */
public final class FileSubstitutes {

    private static FileStore store;

    private FileSubstitutes() {}

    static SimulatedDisk disk() {
        return EventLoop.current().process().disk();
    }

    /** Looks it up once, for speed: the JDK reads the mount table each time. */
    @Static(Files.class)
    public static FileStore getFileStore(Path path) throws IOException {
        if (store == null) {
            store = Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir")));
        }
        return store;
    }

    @Instance
    public static long getUsableSpace(FileStore store) {
        return disk().usableBytes();
    }

    @Static(FileChannel.class)
    public static FileChannel open(Path file, OpenOption[] options) throws IOException {
        return open(file, Set.of(options), new FileAttribute<?>[0]);
    }

    @Static(FileChannel.class)
    public static FileChannel open(Path file, Set<? extends OpenOption> options, FileAttribute<?>[] attributes)
            throws IOException {
        disk().open(file,
                options.contains(StandardOpenOption.CREATE) || options.contains(StandardOpenOption.CREATE_NEW));
        FileChannel channel = FileChannel.open(file, options, attributes);
        disk().opened(channel, file);
        return channel;
    }

    @Static(Files.class)
    public static InputStream newInputStream(Path file, OpenOption[] options) throws IOException {
        disk().open(file, false);
        return Files.newInputStream(file, options);
    }

    @Static(Files.class)
    public static Stream<Path> list(Path directory) throws IOException {
        disk().open(directory, false);
        // The order of a directory differs between runs.
        return Files.list(directory).sorted();
    }

    @Static(Files.class)
    public static DirectoryStream<Path> newDirectoryStream(Path directory, String glob) throws IOException {
        disk().open(directory, false);
        return Files.newDirectoryStream(directory, glob);
    }

    @Static(Files.class)
    public static byte[] readAllBytes(Path file) throws IOException {
        disk().begin(Kind.READ, file);
        return Files.readAllBytes(file);
    }

    @Static(Files.class)
    public static String readString(Path file) throws IOException {
        disk().begin(Kind.READ, file);
        return Files.readString(file);
    }

    @Static(Files.class)
    public static List<String> readAllLines(Path file) throws IOException {
        disk().begin(Kind.READ, file);
        return Files.readAllLines(file);
    }

    @Instance
    public static int read(FileChannel channel, ByteBuffer bytes) throws IOException {
        disk().read(channel);
        return channel.read(bytes);
    }

    @Instance
    public static int read(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        disk().read(channel);
        return channel.read(bytes, position);
    }

    @Instance
    public static int write(FileChannel channel, ByteBuffer bytes) throws IOException {
        int written = write(channel, bytes, channel.position());
        channel.position(channel.position() + written);
        return written;
    }

    @Instance
    public static int write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        return disk().write(channel, bytes, position);
    }

    @Instance
    public static FileChannel truncate(FileChannel channel, long size) throws IOException {
        disk().resize(channel);
        return channel.truncate(size);
    }

    @Instance
    public static void force(FileChannel channel, boolean metadata) throws IOException {
        disk().sync(channel);
    }

    @Instance
    public static void sync(FileDescriptor file) throws IOException {
        disk().sync(file);
    }

    @Static(Files.class)
    public static Path move(Path from, Path to, CopyOption[] options) throws IOException {
        disk().rename(from, to);
        return Files.move(from, to, options);
    }

    @Static(Files.class)
    public static void delete(Path file) throws IOException {
        disk().delete(file);
        Files.delete(file);
    }

    @Static(Files.class)
    public static boolean deleteIfExists(Path file) throws IOException {
        disk().delete(file);
        return Files.deleteIfExists(file);
    }
}
