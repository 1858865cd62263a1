package dev.roster.console.layout;

import dev.roster.console.gateway.GatewayException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ContentDisposition;
import org.springframework.web.context.request.async.AsyncRequestNotUsableException;

/**
 * A file of any size as the answer to a request. What fails before its first byte is told by a page as usual. What fails later cuts
 * the connection, so that the browser does not keep half of a file as if it were whole.
 */
public final class Download extends OutputStream {

    private static final Logger log = LoggerFactory.getLogger(Download.class);

    /** The status by which Jetty is told to cut the connection. */
    private static final int ABORT = -1;

    private final HttpServletResponse response;
    private final String name;
    private final String mediaType;
    private boolean begun;

    private Download(HttpServletResponse response, String name, String mediaType) {
        this.response = response;
        this.name = name;
        this.mediaType = mediaType;
    }

    /** What is in a file. */
    @FunctionalInterface
    public interface Source {

        /** Writes all of it. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Answers with a file that browsers save under {@code name}. */
    public static void send(HttpServletResponse response, String name, String mediaType, Source source)
            throws IOException {
        Download download = new Download(response, name, mediaType);
        try {
            source.writeTo(download);
        } catch (AsyncRequestNotUsableException e) {
            log.debug("The browser has given up the download of {}", name, e);
        } catch (IOException | GatewayException e) {
            if (!download.begun) {
                throw e;
            }
            log.warn("The download of {} broke off: {}", name, e.toString());
            response.sendError(ABORT);
        }
    }

    /** Answers with a text that browsers save and never show as a page. */
    public static void send(HttpServletResponse response, String name, String text) throws IOException {
        send(response, name, "text/plain;charset=UTF-8", out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void write(int value) throws IOException {
        body().write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        body().write(bytes, offset, length);
    }

    private OutputStream body() throws IOException {
        if (!begun) {
            begun = true;
            response.setContentType(mediaType);
            response.setHeader("Content-Disposition",
                    ContentDisposition.attachment().filename(name).build().toString());
        }
        return response.getOutputStream();
    }
}
