package dev.roster.server.cli;

import dev.roster.server.settings.CaFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options for connecting to a running server, and its HTTP client. */
final class ServerConnection {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_PROBLEM_BYTES = 256 * 1024;
    private static final int SUCCESS = 2;
    private static final String TYPE = "Content-Type";
    private static final String JSON = "application/json";

    @Option(names = "--url", paramLabel = "ADDRESS", scope = ScopeType.INHERIT, description = "The server. Default: http://127.0.0.1:7400.")
    private @Nullable String url;

    @Option(names = "--user", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The user name. Default: admin.")
    private String user = "admin";

    @Option(names = "--password-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with the user's password in its first line. Default: data/admin-password.")
    private String passwordFile = "data/admin-password";

    @Option(names = "--token-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with a token in its first line, in place of user and password.")
    private @Nullable String tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "Trusted CA certificates (PEM) for a server with TLS.")
    private @Nullable String caFile;

    /** Tells whether an address was given. */
    boolean hasAddress() {
        return url != null;
    }

    /** Returns the address of the server. */
    String address() {
        return url == null ? "http://127.0.0.1:7400" : url;
    }

    /** Returns what is at a path, to be closed by the caller. */
    InputStream get(String path) throws IOException, OperatorCommand.Refused {
        return call("GET", path, "");
    }

    /** Sends a request, with a JSON body unless that is empty. The caller must close the returned response body. */
    InputStream call(String method, String path, String json) throws IOException, OperatorCommand.Refused {
        return json.isEmpty()
                ? call(method, path, BodyPublishers.noBody(), Map.of())
                : call(method, path, BodyPublishers.ofString(json), Map.of(TYPE, JSON));
    }

    /** Puts JSON in place of a version, 0 for none. The caller must close the returned response body. */
    InputStream replace(String path, long version, String json) throws IOException, OperatorCommand.Refused {
        return call("PUT", path, BodyPublishers.ofString(json),
                version == 0 ? Map.of(TYPE, JSON) : Map.of(TYPE, JSON, "If-Match", "\"" + version + "\""));
    }

    /** Sends a request with a binary body. The caller must close the returned response body. */
    InputStream send(String method, String path, byte[] body) throws IOException, OperatorCommand.Refused {
        return call(method, path, BodyPublishers.ofByteArray(body), Map.of(TYPE, "application/octet-stream"));
    }

    private InputStream call(String method, String path, BodyPublisher publisher, Map<String, String> headers)
            throws IOException, OperatorCommand.Refused {
        String server = address();
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path))
                    .header("Authorization", authorization()).method(method, publisher);
            headers.forEach(request::header);
            HttpResponse<InputStream> response = exchange(request.build(), server);
            if (response.statusCode() / 100 != SUCCESS) {
                try (InputStream body = response.body()) {
                    String text = new String(body.readNBytes(MAX_PROBLEM_BYTES), StandardCharsets.UTF_8);
                    throw new OperatorCommand.Refused(server + " answered " + response.statusCode() + ": "
                            + text.substring(0, Math.min(text.length(), 1000)), text);
                }
            }
            return response.body();
        } catch (IllegalArgumentException e) {
            throw new OperatorCommand.Refused("--url=" + server + " is not a server URL: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private HttpResponse<InputStream> exchange(HttpRequest request, String server)
            throws InterruptedException, OperatorCommand.Refused {
        HttpClient client = client();
        try {
            return client.send(request, BodyHandlers.ofInputStream());
        } catch (ConnectException e) {
            throw new OperatorCommand.Refused(
                    "No server responds at " + server + ". Start it, or give the address of another with --url=….");
        } catch (SSLHandshakeException e) {
            throw new OperatorCommand.Refused(server + " has no certificate that is trusted for this name: "
                    + NestedExceptionUtils.getMostSpecificCause(e).getMessage()
                    + ". Call it by a name in its certificate with --url=…, and name the file with its"
                    + " CA certificate, or its own if it is self-signed: --ca-file=….");
        } catch (IOException e) {
            throw new OperatorCommand.Refused(server + " did not respond like a Roster server: " + e.getMessage()
                    + ". With TLS the address in --url=… begins with https, without with http.");
        }
    }

    /** Returns a new client that trusts the CA file of the options. */
    HttpClient client() throws OperatorCommand.Refused {
        return client(caFile);
    }

    /** Trusts only the CAs in the file; without one, those that the JDK trusts. */
    static HttpClient client(@Nullable String caFile) throws OperatorCommand.Refused {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
        if (caFile != null) {
            try {
                client.sslContext(CaFile.trust(Path.of(caFile)));
            } catch (IOException | RuntimeException e) {
                throw new OperatorCommand.Refused("--ca-file=" + caFile
                        + " is not a PEM certificate file (-----BEGIN CERTIFICATE-----): "
                        + NestedExceptionUtils.getMostSpecificCause(e).getMessage());
            }
        }
        return client.build();
    }

    /** Returns the value of the Authorization header. */
    String authorization() throws IOException, OperatorCommand.Refused {
        if (tokenFile != null) {
            return "Bearer " + secret(tokenFile);
        }
        String pair = user + ":" + secret(passwordFile);
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    private static String secret(String file) throws IOException, OperatorCommand.Refused {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path)) {
            throw new OperatorCommand.Refused("There is no file " + file
                    + ". Give credentials of an admin: --user=… with --password-file=…, or --token-file=….");
        }
        return Files.readString(path).strip().lines().findFirst().orElse("");
    }
}
