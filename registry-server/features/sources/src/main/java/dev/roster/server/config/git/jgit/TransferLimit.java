package dev.roster.server.config.git.jgit;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URL;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.RemoteSession;
import org.eclipse.jgit.transport.RemoteSession2;
import org.eclipse.jgit.transport.SshSessionFactory;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.JDKHttpConnection;
import org.eclipse.jgit.transport.sshd.SshdSessionFactory;
import org.eclipse.jgit.util.FS;
import org.jspecify.annotations.Nullable;

/** Limits the bytes received in one exchange: refs, messages and pack. JGit's client has no such limit. */
final class TransferLimit {
    private static final String ENCODING = "Content-Encoding";

    private final long maxBytes;
    private final AtomicLong total = new AtomicLong();

    TransferLimit(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a connection that decompresses gzip before JGit does, so that refs count at their full size. */
    HttpConnection byHttp(URL url, Proxy proxy) throws IOException {
        return new JDKHttpConnection(url, proxy) {
            @Override
            public InputStream getInputStream() throws IOException {
                InputStream body = super.getInputStream();
                String encoding = super.getHeaderField(ENCODING);
                return counted(encoding != null && encoding.endsWith("gzip") ? new GZIPInputStream(body) : body);
            }

            @Override
            public @Nullable String getHeaderField(String name) {
                return name.equalsIgnoreCase(ENCODING) ? null : super.getHeaderField(name);
            }
        };
    }

    SshSessionFactory bySsh(SshdSessionFactory sessions) {
        return new SshSessionFactory() {
            @Override
            public RemoteSession getSession(URIish uri, CredentialsProvider provider, FS files, int timeoutMillis)
                    throws TransportException {
                return new CountedSession(sessions.getSession(uri, provider, files, timeoutMillis));
            }

            @Override
            public String getType() {
                return sessions.getType();
            }
        };
    }

    private InputStream counted(InputStream sent) {
        return new FilterInputStream(sent) {
            @Override
            public int read() throws IOException {
                int next = super.read();
                count(next < 0 ? 0 : 1);
                return next;
            }

            @Override
            public int read(byte[] block, int offset, int length) throws IOException {
                int bytes = super.read(block, offset, length);
                count(Math.max(0, bytes));
                return bytes;
            }
        };
    }

    private void count(int bytes) throws IOException {
        if (total.addAndGet(bytes) > maxBytes) {
            throw new IOException(
                    "the refs and the commit have more than the " + maxBytes + " bytes of roster.git.max-size");
        }
    }

    private final class CountedSession implements RemoteSession2 {
        private final RemoteSession2 session;

        CountedSession(RemoteSession2 session) {
            this.session = session;
        }

        @Override
        public Process exec(String command, int timeoutSeconds) throws IOException {
            return exec(command, Map.of(), timeoutSeconds);
        }

        @Override
        public Process exec(String command, Map<String, String> environment, int timeoutSeconds) throws IOException {
            return new CountedCommand(session.exec(command, environment, timeoutSeconds));
        }

        @Override
        public void disconnect() {
            session.disconnect();
        }
    }

    private final class CountedCommand extends Process {
        private final Process command;

        CountedCommand(Process command) {
            this.command = command;
        }

        @Override
        public InputStream getInputStream() {
            return counted(command.getInputStream());
        }

        @Override
        public InputStream getErrorStream() {
            return counted(command.getErrorStream());
        }

        @Override
        public OutputStream getOutputStream() {
            return command.getOutputStream();
        }

        @Override
        public int waitFor() throws InterruptedException {
            return command.waitFor();
        }

        @Override
        public int exitValue() {
            return command.exitValue();
        }

        @Override
        public void destroy() {
            command.destroy();
        }
    }
}
