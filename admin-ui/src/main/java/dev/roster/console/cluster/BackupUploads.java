package dev.roster.console.cluster;

import dev.roster.api.cluster.BackupContents;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.stereotype.Component;

/**
 * Keeps a backup between the page that says what it holds and the decision to restore it. A browser cannot send a file again by
 * itself.
 *
 * <p>There is one file at most, in the container's directory for temporary files, and it is never in memory. It goes when it is
 * restored or discarded, when the next one comes, and after {@link #KEPT_FOR}. Safe for concurrent use.
 */
@Component
final class BackupUploads implements DisposableBean {

    static final Duration KEPT_FOR = Duration.ofMinutes(15);

    /** What the server takes, and a little for the form around it. */
    private static final long MAX_BYTES = (1L << 30) + 4096;

    /** The disk may be that of a member, where the file is then here, with the server, in the log and in a snapshot. */
    private static final int COPIES = 4;

    /** Where Jetty looks for the limits of a request. Without them it reads no file, so nobody but an admin can leave one. */
    private static final String LIMITS = "org.eclipse.jetty.multipartConfig";

    private final Semaphore turn = new Semaphore(1);
    private final AtomicReference<@Nullable Kept> kept = new AtomicReference<>();

    /** @param id names it in the form, so that nobody restores another file than the one that was shown */
    record Kept(String id, String owner, Path file, String size, BackupContents contents) {}

    /** Asks the server what a file holds. */
    @FunctionalInterface
    interface Inspector {
        BackupContents inspect(Path file) throws IOException;
    }

    /** A file was not taken. The message is the key of the text that says why. */
    static final class NotTakenException extends Exception {

        private static final long serialVersionUID = 1;

        private final int status;

        NotTakenException(String key, int status) {
            super(key);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    /** Takes the file of a form, and keeps it unless the inspector throws. */
    void receive(HttpServletRequest request, String owner, Inspector inspector) throws IOException, NotTakenException {
        if (request.getContentLengthLong() > MAX_BYTES) {
            throw new NotTakenException("cluster.file.too-large", 413);
        }
        if (!turn.tryAcquire()) {
            throw new NotTakenException("cluster.file.busy", 409);
        }
        try {
            destroy();
            keep(request, owner, inspector);
        } finally {
            turn.release();
        }
    }

    private void keep(HttpServletRequest request, String owner, Inspector inspector)
            throws IOException, NotTakenException {
        Path directory = ((File) request.getServletContext().getAttribute(ServletContext.TEMPDIR)).toPath()
                .toAbsolutePath();
        Path file = Files.createTempFile(Files.createDirectories(directory), "upload", ".backup");
        Kept upload = null;
        try {
            filePart(request, directory).write(file.toString());
            upload = new Kept(UUID.randomUUID().toString(), owner, file, Level.bytes(Files.size(file)),
                    inspector.inspect(file));
            kept.set(upload);
            discardLater(upload);
        } finally {
            if (upload == null) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static Part filePart(HttpServletRequest request, Path directory) throws IOException, NotTakenException {
        long room = Math.min(MAX_BYTES, Files.getFileStore(directory).getUsableSpace() / COPIES);
        if (Math.max(1, request.getContentLengthLong()) > room) {
            throw new NotTakenException("cluster.file.no-room", 413);
        }
        request.setAttribute(LIMITS, new MultipartConfigElement(directory.toString(), room, room, 1));
        Part part;
        try {
            part = request.getPart("file");
        } catch (ServletException | IOException | RuntimeException e) {
            // Jetty has an exception of its own for each flaw of a form.
            part = null;
        }
        if (part == null || part.getSize() == 0) {
            throw new NotTakenException("cluster.file.missing", 400);
        }
        return part;
    }

    private void discardLater(Kept upload) {
        CompletableFuture.delayedExecutor(KEPT_FOR.toSeconds(), TimeUnit.SECONDS).execute(() -> discard(upload));
    }

    /** The file that a user has sent, if it is still there. */
    Optional<Kept> find(String owner) {
        return Optional.ofNullable(kept.get()).filter(upload -> upload.owner().equals(owner));
    }

    void discard(Kept upload) {
        kept.compareAndSet(upload, null);
        try {
            Files.deleteIfExists(upload.file());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void destroy() {
        Optional.ofNullable(kept.get()).ifPresent(this::discard);
    }
}
