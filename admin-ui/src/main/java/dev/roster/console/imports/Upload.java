package dev.roster.console.imports;

import dev.roster.console.session.ConsoleSession;
import dev.roster.internal.ArchiveLimits;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.http.MultiPartConfig;
import org.eclipse.jetty.http.MultiPartFormData;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Attributes;

/**
 * A form with an archive, or with files that are packed into one, read only when the user is known. No member keeps the archive: the preview carries it in a hidden
 * field, encrypted for the session, and each of its buttons sends it again.
 */
final class Upload {
    /** Largest form with a file: larger archives are imported by the command. */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    /** Largest form of a preview: the archive in base64, and the other fields. */
    static final int MAX_CARRIED_BYTES = MAX_BYTES / 3 * 4 + 64 * 1024;

    private static final int MAX_FIELDS = 50;
    private static final int MAX_FIELD_BYTES = 8 * 1024;
    private static final long MAX_DISCARDED_BYTES = 64L * 1024 * 1024;
    private static final String FILE = "archive";
    private static final String CARRIED = "carried";
    private static final String PURPOSE = "import";

    private final byte[] file;
    private final String carried;
    private final Map<String, String> fields;

    private Upload(byte[] file, String carried, Map<String, String> fields) {
        this.file = file;
        this.carried = carried;
        this.fields = Map.copyOf(fields);
    }

    /** Returns the form; empty if it is larger than {@code maxBytes}, malformed, or without an archive of this session. */
    static Optional<Upload> read(HttpServletRequest request, ConsoleSession session, int maxBytes) throws IOException {
        if (request.getContentLengthLong() > maxBytes) {
            discard(request);
            return Optional.empty();
        }
        // The servlet API would limit the hidden field to the size of unauthenticated forms.
        Request body = ServletContextRequest.getServletContextRequest(request);
        MultiPartConfig inMemory = new MultiPartConfig.Builder().maxParts(MAX_FIELDS + ArchiveLimits.MAX_ENTRIES)
                .maxSize(maxBytes)
                .maxPartSize(maxBytes).maxMemoryPartSize(maxBytes).build();
        MultiPartFormData.Parts parts;
        try {
            parts = MultiPartFormData.getParts(body, new Attributes.Mapped(), request.getContentType(), inMemory);
        } catch (RuntimeException e) {
            // Jetty has an exception of its own for each flaw of a form.
            return Optional.empty();
        }
        try (parts) {
            return of(parts, session);
        }
    }

    private static Optional<Upload> of(MultiPartFormData.Parts parts, ConsoleSession session) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (MultiPart.Part part : parts) {
            String name = part.getName();
            if (name != null && !name.equals(FILE) && !name.equals(CARRIED) && part.getLength() <= MAX_FIELD_BYTES) {
                fields.put(name, new String(bytes(part), StandardCharsets.UTF_8));
            }
        }
        Map<String, MultiPart.Part> chosen = new TreeMap<>();
        for (MultiPart.Part part : parts.getAll(FILE)) {
            String path = Objects.requireNonNullElse(part.getFileName(), "");
            // A field that was left empty is sent without a name.
            if (!path.isEmpty() && !path.contains("/.git/")) {
                chosen.put(path, part);
            }
        }
        if (!chosen.isEmpty()) {
            String first = chosen.keySet().iterator().next();
            byte[] file = chosen.size() == 1 && !first.contains("/")
                    ? bytes(chosen.values().iterator().next())
                    : zip(chosen);
            fields.put("name",
                    first.contains("/") || chosen.size() == 1 ? first.replaceFirst("/.*", "") : first + ", …");
            return file.length == 0 || file.length > MAX_BYTES
                    ? Optional.empty()
                    : Optional.of(new Upload(file, session.encrypt(PURPOSE, file), fields));
        }
        MultiPart.Part hidden = parts.getFirst(CARRIED);
        if (hidden == null) {
            return Optional.empty();
        }
        String carried = new String(bytes(hidden), StandardCharsets.US_ASCII);
        return session.decrypt(PURPOSE, carried).map(file -> new Upload(file, carried, fields));
    }

    /** The paths of a folder's files begin with its name, as in a zip of it. */
    private static byte[] zip(Map<String, MultiPart.Part> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            for (Map.Entry<String, MultiPart.Part> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(bytes(file.getValue()));
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] bytes(MultiPart.Part part) throws IOException {
        try (InputStream content = Content.Source.asInputStream(part.createContentSource())) {
            return content.readAllBytes();
        }
    }

    /** A browser shows no response before it has sent what it announced. */
    static void discard(HttpServletRequest request) throws IOException {
        request.getInputStream().skip(MAX_DISCARDED_BYTES);
    }

    /** What the file was called where it came from. */
    String name() {
        return fields.getOrDefault("name", "");
    }

    byte[] file() {
        return file;
    }

    /** The hidden fields that carry the archive to the next request. */
    Map<String, String> hidden() {
        return Map.of("name", name(), CARRIED, carried);
    }

    /** The other fields of the form. */
    Map<String, String> fields() {
        return fields;
    }
}
