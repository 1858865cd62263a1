package dev.roster.server.backup.s3;

import dev.roster.server.backup.schedule.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.http.SdkHttpMethod;

/** Stores objects directly under a bucket prefix, each by one request and so atomically. Not thread-safe. */
public final class S3Storage implements Storage {

    /** Enough for a page of a thousand objects with the longest keys. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final int MAX_PAGES = 1000;

    private final Bucket bucket;
    private final S3Calls calls;

    /**
     * Creates the storage without sending a request.
     *
     * @param client carries the TLS trust settings
     * @param timeout the inactivity timeout
     * @param clock dates signatures
     */
    public S3Storage(Bucket bucket, S3Credentials.Source credentials, HttpClient client, Duration timeout,
            InstantSource clock) {
        this.bucket = bucket;
        this.calls = new S3Calls(bucket, credentials, client, timeout, clock);
    }

    @Override
    public String location() {
        return bucket.location();
    }

    @Override
    public List<StoredFile> list(String prefix) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        String token = null;
        for (int pages = 0; pages < MAX_PAGES && files.size() <= MAX_FILES; pages++) {
            ByteArrayOutputStream xml = new ByteArrayOutputStream();
            calls.call(SdkHttpMethod.GET, bucket.page(prefix, token), null, () -> xml, MAX_ANSWER_BYTES);
            S3Responses.Page page = S3Responses.page(xml.toByteArray());
            page.objects().stream().filter(object -> object.name().startsWith(bucket.prefix()))
                    .forEach(object -> files.add(new StoredFile(object.name().substring(bucket.prefix().length()),
                            object.bytes(), object.written())));
            token = page.next();
            if (token == null) {
                return files;
            }
        }
        throw new IOException("The listing of " + location() + " does not end within " + MAX_PAGES + " pages and "
                + MAX_FILES + " objects. Use another prefix");
    }

    @Override
    public void put(String name, Path source) throws IOException {
        calls.call(SdkHttpMethod.PUT, bucket.object(name), source, OutputStream::nullOutputStream, MAX_ANSWER_BYTES);
    }

    @Override
    public void get(String name, Path target, long maxBytes) throws IOException {
        calls.call(SdkHttpMethod.GET, bucket.object(name), null, () -> Files.newOutputStream(target), maxBytes);
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            calls.call(SdkHttpMethod.DELETE, bucket.object(name), null, OutputStream::nullOutputStream,
                    MAX_ANSWER_BYTES);
        } catch (S3Calls.RefusedException e) {
            // Amazon accepts deleting a missing object; other implementations return an error.
            if (!e.code().equals("NoSuchKey")) {
                throw e;
            }
        }
    }
}
