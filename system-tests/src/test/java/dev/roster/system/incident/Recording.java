package dev.roster.system.incident;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/** What the applications and operators of one incident have sent to Roster. Thread-safe. */
final class Recording {
    private final List<Entry> entries = new ArrayList<>();
    private final long began = System.nanoTime();

    /**
     * A request; or with the method {@code CLOSE} the end of a stream, {@code CAUSE} the time of a cause and the version that it has
     * published, {@code LEADER} a leader's death, {@code END} the end.
     *
     * @param source the instance, and for a stream its number
     */
    record Entry(long millis, String source, String method, String path, Map<String, String> headers, String body) {

        boolean isStream() {
            return path.startsWith("/api/v1/watch");
        }

        static Entry mark(String method, String source) {
            return new Entry(0, source, method, "", Map.of(), "");
        }
    }

    synchronized void add(Entry entry) {
        entries.add(new Entry((System.nanoTime() - began) / 1_000_000, entry.source, entry.method, entry.path,
                entry.headers, entry.body));
    }

    synchronized void save(Path folder, Incident incident) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file(folder, incident)))) {
            JsonMapper.shared().writeValue(out, entries);
        }
    }

    static List<Entry> read(Incident incident) throws IOException {
        try (InputStream in = new GZIPInputStream(
                Files.newInputStream(file(Incident.FOLDER.resolve("recordings"), incident)))) {
            return List.of(JsonMapper.shared().readValue(in, Entry[].class));
        }
    }

    private static Path file(Path folder, Incident incident) {
        return folder.resolve(incident.name() + ".json.gz");
    }
}
