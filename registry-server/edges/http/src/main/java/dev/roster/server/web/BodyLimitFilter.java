package dev.roster.server.web;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Limits the size of each request body and the memory of all. A body with a declared length is rejected before it is
 * read; one without is cut off when it exceeds the limit.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 30)
final class BodyLimitFilter extends OncePerRequestFilter {

    /** Largest body of a request: a document of 1 MiB, every character of which JSON escapes by another. */
    static final int MAX_BODY_BYTES = 2 * 1024 * 1024;

    /** Largest archive of an import. */
    static final int MAX_IMPORT_BYTES = 32 * 1024 * 1024;

    /** Largest form of the console: a document of 1 MiB, percent-encoded. */
    private static final int MAX_FORM_BYTES = 4 * 1024 * 1024;

    /** Memory per byte of text: the raw bytes, two-byte characters while parsing, and the parsed result. */
    static final int WEIGHT_OF_TEXT = 4;

    /** Bytes are gathered in pieces and then joined. */
    private static final int WEIGHT_OF_BYTES = 2;

    /** How much of a rejected body is discarded, so that a client that sends it all first still gets the response. */
    private static final int MAX_DISCARDED_BYTES = 2 * MAX_IMPORT_BYTES;

    private static final Pattern IMPORTS = Pattern.compile("/api/v1/namespaces/[^/]+/config-(?:imports|files)");
    private static final Pattern CONSOLE_IMPORTS = Pattern.compile("/console/ns/[^/]+/imports(/archive)?");

    private final ProblemWriter problems;
    private final BodyBudget budget;

    BodyLimitFilter(ProblemWriter problems, BodyBudget budget) {
        this.problems = problems;
        this.budget = budget;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        // A backup is as large as the state. It goes to the disk in pieces, one at a time, and only from an admin.
        return !hasBody(request) || isBackup(request);
    }

    private static boolean isBackup(HttpServletRequest request) {
        return switch (request.getRequestURI()) {
            case "/api/v1/cluster/restore", "/api/v1/cluster/backup/inspection" -> true;
            case "/console/cluster/restore" -> is(request, "multipart/form-data");
            default -> false;
        };
    }

    private static boolean hasBody(HttpServletRequest request) {
        return request.getContentLengthLong() > 0 || request.getHeader("Transfer-Encoding") != null;
    }

    private static int limit(HttpServletRequest request) {
        String path = request.getRequestURI();
        if (!ApiPaths.isForPrograms(path)) {
            return CONSOLE_IMPORTS.matcher(path).matches() && is(request, "multipart/form-data")
                    ? MAX_IMPORT_BYTES
                    : MAX_FORM_BYTES;
        }
        return request.getMethod().equals("POST") && IMPORTS.matcher(path).matches()
                ? MAX_IMPORT_BYTES
                : MAX_BODY_BYTES;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        int weight = is(request, "application/octet-stream") ? WEIGHT_OF_BYTES : WEIGHT_OF_TEXT;
        long limit = Math.min(limit(request), budget.most() / weight);
        if (request.getContentLengthLong() > limit) {
            problems.write(request, response, WebProblems.bodyTooLarge(limit));
            discard(request);
            return;
        }
        boolean unread = true;
        try (BodyBudget.Portion portion = budget.portion()) {
            MeteredBody body = new MeteredBody(request, portion, (int) limit, weight);
            if (is(request, "application/x-www-form-urlencoded")) {
                // The container reads a form at the first access to a parameter, before the caller is known.
                body.take(request.getContentLengthLong() < 0 ? limit : request.getContentLengthLong());
            }
            chain.doFilter(body, response);
            unread = body.stream == null;
        } catch (ProblemException e) {
            problems.write(request, response, e.report());
        }
        if ((unread && response.isCommitted() && !request.isAsyncStarted())
                || ProblemKind.OVERLOADED.code().equals(ProblemWriter.codeOf(request))) {
            response.flushBuffer();
            discard(request);
        }
    }

    private static boolean is(HttpServletRequest request, String type) {
        String given = request.getContentType();
        return given != null && given.regionMatches(true, 0, type, 0, type.length());
    }

    /**
     * Drains the body after the response. Closing while the client sends resets the connection, and many clients then
     * lose the response, or their next request. A client that sent {@code Expect} sends no body.
     */
    private static void discard(HttpServletRequest request) {
        if (request.getHeader("Expect") != null) {
            return;
        }
        try {
            InputStream rest = request.getInputStream();
            byte[] buffer = new byte[BodyBudget.SMALL_BYTES];
            int read = rest.read(buffer);
            for (long left = MAX_DISCARDED_BYTES; read >= 0 && left > 0; left -= read) {
                read = rest.read(buffer);
            }
        } catch (IOException | IllegalStateException e) {
            // The client is gone or too slow, or the body was already read.
        }
    }

    /**
     * A request whose body is read only within the size limit and the memory budget. Memory is taken at the first read,
     * when the caller is known: all at once for a declared length, otherwise in steps.
     */
    static final class MeteredBody extends HttpServletRequestWrapper {
        private static final int STEP_BYTES = 256 * 1024;

        private final BodyBudget.Portion portion;
        private final int limit;
        private final int weight;
        private @Nullable ServletInputStream stream;

        /** @param weight bytes of memory per byte of the body */
        MeteredBody(HttpServletRequest request, BodyBudget.Portion portion, int limit, int weight) {
            super(request);
            this.portion = portion;
            this.limit = limit;
            this.weight = weight;
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            if (stream == null) {
                long announced = getContentLengthLong();
                long first = announced < 0 ? BodyBudget.SMALL_BYTES : announced;
                take(first);
                stream = new Metered(super.getInputStream(), first);
            }
            return stream;
        }

        void take(long bytes) {
            String holder = CallerAuthentication.current().map(CallerQuota::holder).orElseGet(this::getRemoteAddr);
            portion.take(holder, bytes * weight, bytes <= BodyBudget.SMALL_BYTES);
        }

        @Override
        public BufferedReader getReader() throws IOException {
            String encoding = getCharacterEncoding();
            Charset charset = encoding == null ? StandardCharsets.UTF_8 : Charset.forName(encoding);
            return new BufferedReader(new InputStreamReader(getInputStream(), charset));
        }

        private final class Metered extends ServletInputStream {
            private final ServletInputStream delegate;
            private long paid;
            private long count;

            Metered(ServletInputStream delegate, long paid) {
                this.delegate = delegate;
                this.paid = paid;
            }

            @Override
            public int read() throws IOException {
                int value = delegate.read();
                add(value < 0 ? 0 : 1);
                return value;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int read = delegate.read(buffer, offset, length);
                add(Math.max(0, read));
                return read;
            }

            private void add(int read) throws BodyTooLargeException {
                count += read;
                if (count > limit) {
                    throw new BodyTooLargeException(limit);
                }
                while (count > paid) {
                    take(STEP_BYTES);
                    paid += STEP_BYTES;
                }
            }

            @Override
            public boolean isFinished() {
                return delegate.isFinished();
            }

            @Override
            public boolean isReady() {
                return delegate.isReady();
            }

            @Override
            public void setReadListener(ReadListener listener) {
                delegate.setReadListener(listener);
            }
        }
    }

    /** More of a body has arrived than is accepted. */
    static final class BodyTooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        private final long limitBytes;

        BodyTooLargeException(long limitBytes) {
            super("the body is larger than " + limitBytes + " bytes");
            this.limitBytes = limitBytes;
        }

        long limitBytes() {
            return limitBytes;
        }
    }
}
