package dev.roster.console.imports;

import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;

/** The file of a form, read only by the page that has one, when the user is known. It stays in memory. */
final class Upload {
    /** Largest form: larger archives are brought by the command. */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    private static final long MAX_DISCARDED_BYTES = 64L * 1024 * 1024;

    /** Where Jetty looks for the limits of a request (its class {@code ServletContextRequest}). */
    private static final String LIMITS = "org.eclipse.jetty.multipartConfig";

    private final String name;
    private final byte[] file;

    Upload(String name, byte[] file) {
        this.name = name;
        this.file = file;
    }

    /** Nothing if the request is larger than the page takes, or no form with a file. */
    static Optional<Upload> read(HttpServletRequest request) throws IOException {
        if (request.getContentLengthLong() > MAX_BYTES) {
            discard(request);
            return Optional.empty();
        }
        // A file stays in memory below the threshold, so that none is left behind.
        request.setAttribute(LIMITS, new MultipartConfigElement("", MAX_BYTES, MAX_BYTES, MAX_BYTES + 1));
        try {
            Part part = request.getPart("archive");
            if (part == null) {
                return Optional.empty();
            }
            try (InputStream content = part.getInputStream()) {
                return Optional.of(new Upload(Objects.requireNonNullElse(part.getSubmittedFileName(), ""),
                        content.readAllBytes()));
            }
        } catch (ServletException | RuntimeException e) {
            // Jetty has an exception of its own for each flaw of a form.
            return Optional.empty();
        }
    }

    /** A browser shows no answer before it has sent what it announced. */
    static void discard(HttpServletRequest request) throws IOException {
        request.getInputStream().skip(MAX_DISCARDED_BYTES);
    }

    /** What the file was called where it came from. */
    String name() {
        return name;
    }

    /** The file, empty if none was chosen. */
    byte[] file() {
        return file;
    }
}
