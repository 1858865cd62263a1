package dev.roster.server.store.raft.simulation;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * What one process has changed but not synced. A power failure restores any of the sectors, and undoes the last changes of
 * names in order, as a journaling file system does. Unlike on a real one, the size of a file is never lost.
 */
final class Unsynced {

    private static final int SECTOR_BYTES = 512;

    /** The old content of sectors, by file and position. */
    private final Map<Path, Map<Long, byte[]>> sectors = new TreeMap<>();
    private final List<NameChange> names = new ArrayList<>();

    private record NameChange(Path directory, Undo undo) {}

    private interface Undo {
        void run() throws IOException;
    }

    void writing(Path file, long position, int length) throws IOException {
        if (length == 0 || Files.notExists(file)) {
            return;
        }
        long first = position - position % SECTOR_BYTES;
        byte[] old = new byte[Math.ceilDiv((int) (position + length - first), SECTOR_BYTES) * SECTOR_BYTES];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(first);
            in.read(old);
        }
        Map<Long, byte[]> known = sectors.computeIfAbsent(file, _ -> new TreeMap<>());
        for (int at = 0; at < old.length; at += SECTOR_BYTES) {
            known.putIfAbsent(first + at, Arrays.copyOfRange(old, at, at + SECTOR_BYTES));
        }
    }

    void synced(Path fileOrDirectory) {
        sectors.remove(fileOrDirectory);
        names.removeIf(change -> change.directory().equals(fileOrDirectory));
    }

    void creating(Path file) {
        names.add(new NameChange(file.getParent(), () -> Files.deleteIfExists(file)));
    }

    void deleting(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            byte[] content = Files.readAllBytes(file);
            names.add(new NameChange(file.getParent(), () -> Files.write(file, content)));
            sectors.remove(file);
        }
    }

    void renaming(Path from, Path to) throws IOException {
        byte[] replaced = Files.exists(to) ? Files.readAllBytes(to) : null;
        names.add(new NameChange(to.getParent(), () -> {
            Files.move(to, from, StandardCopyOption.REPLACE_EXISTING);
            if (replaced != null) {
                Files.write(to, replaced);
            }
        }));
        Map<Long, byte[]> moved = sectors.remove(from);
        sectors.compute(to, (_, _) -> moved);
    }

    void lose(Random random) {
        try {
            for (Map.Entry<Path, Map<Long, byte[]>> file : sectors.entrySet()) {
                loseSectors(file.getKey(), file.getValue(), random);
            }
            for (NameChange change : names.subList(random.nextInt(names.size() + 1), names.size()).reversed()) {
                change.undo().run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sectors.clear();
        names.clear();
    }

    private static void loseSectors(Path file, Map<Long, byte[]> old, Random random) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        // All, or few enough to leave whole entries behind a hole.
        int oneIn = 1 + 2 * random.nextInt(3);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            for (Map.Entry<Long, byte[]> sector : old.entrySet()) {
                if (random.nextInt(oneIn) == 0) {
                    out.seek(sector.getKey());
                    out.write(sector.getValue(), 0, Math.clamp(out.length() - sector.getKey(), 0, SECTOR_BYTES));
                }
            }
        }
    }
}
