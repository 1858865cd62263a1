package dev.roster.spring.calls;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reports how the body of a blocking client's response ends. A caller may close it early. Not thread-safe. */
final class WatchedBody {
    private final CallWatch watch;

    /** In older JDKs, {@code HttpURLConnection} ends a body that is too short without an exception. */
    private long missing;

    /** @param length that the headers announce for the bytes as they are read; negative if it is unknown */
    WatchedBody(CallWatch watch, String method, int status, long length) {
        this.watch = watch;
        this.missing = method.equals("HEAD") || status == 204 || status == 304 ? 0 : length;
    }

    InputStream wrap(InputStream body) {
        return new FilterInputStream(body) {
            @Override
            public int read() throws IOException {
                try {
                    int next = in.read();
                    count(next < 0 ? -1 : 1);
                    return next;
                } catch (IOException | RuntimeException e) {
                    watch.end(true);
                    throw e;
                }
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    int read = in.read(bytes, offset, length);
                    count(read);
                    return read;
                } catch (IOException | RuntimeException e) {
                    watch.end(true);
                    throw e;
                }
            }

            @Override
            public long skip(long length) throws IOException {
                long skipped = in.skip(length);
                missing -= skipped;
                return skipped;
            }

            @Override
            public void close() throws IOException {
                watch.end(false);
                in.close();
            }
        };
    }

    private void count(int read) {
        if (read < 0) {
            watch.end(missing > 0);
        } else {
            missing -= read;
        }
    }
}
