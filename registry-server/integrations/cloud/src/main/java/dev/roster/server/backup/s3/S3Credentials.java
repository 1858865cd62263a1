package dev.roster.server.backup.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * What requests are signed with.
 *
 * @param sessionToken null unless they are temporary
 */
public record S3Credentials(String accessKeyId, String secretAccessKey, @Nullable String sessionToken) {

    private static final int MAX_FILE_BYTES = 1 << 20;

    /** Gives the credentials for the next request. */
    @FunctionalInterface
    public interface Source {
        S3Credentials get() throws IOException;
    }

    /** Rejects empty values and those outside printable ASCII, without echoing them. */
    public S3Credentials {
        accessKeyId = plain(accessKeyId, "access key id");
        secretAccessKey = plain(secretAccessKey, "secret access key");
        sessionToken = sessionToken == null || sessionToken.isBlank() ? null : plain(sessionToken, "session token");
    }

    private static String plain(String value, String what) {
        if (!value.strip().matches("\\p{Print}+")) {
            throw new IllegalArgumentException(
                    "The " + what + " of S3 or AWS is empty, or has characters other than printable ASCII");
        }
        return value.strip();
    }

    /** Returns those of {@code AWS_ACCESS_KEY_ID}, {@code AWS_SECRET_ACCESS_KEY} and {@code AWS_SESSION_TOKEN}, if the first two are set. */
    public static Optional<S3Credentials> ofEnvironment(Map<String, String> environment) {
        return of(name -> environment.get(name.toUpperCase(Locale.ROOT)));
    }

    /** Reads the profile {@code default} of a file in the form of {@code ~/.aws/credentials}. */
    public static S3Credentials read(Path file) throws IOException {
        Map<String, String> values = new HashMap<>();
        try (InputStream input = Files.newInputStream(file)) {
            boolean wanted = true;
            for (String line : new String(input.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8).lines()
                    .map(String::strip).toList()) {
                int equals = line.indexOf('=');
                if (line.startsWith("[")) {
                    wanted = line.equals("[default]");
                } else if (wanted && equals > 0) {
                    values.put(line.substring(0, equals).strip().toLowerCase(Locale.ROOT), line.substring(equals + 1));
                }
            }
            return of(values::get).orElseThrow(() -> new IOException(
                    file + " lacks aws_access_key_id = … or aws_secret_access_key = … under [default]"));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static Optional<S3Credentials> of(Function<String, @Nullable String> values) {
        String id = values.apply("aws_access_key_id");
        String secret = values.apply("aws_secret_access_key");
        return id == null || secret == null
                ? Optional.empty()
                : Optional.of(new S3Credentials(id, secret, values.apply("aws_session_token")));
    }

    /** Returns them as the signer takes them. */
    public AwsCredentialsIdentity identity() {
        return sessionToken == null
                ? AwsCredentialsIdentity.create(accessKeyId, secretAccessKey)
                : AwsSessionCredentialsIdentity.create(accessKeyId, secretAccessKey, sessionToken);
    }

    @Override
    public String toString() {
        return "***";
    }
}
