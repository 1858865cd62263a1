import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;

/**
 * The few requests that bin/roster makes of a running server, for machines without curl. Run from its source by the JDK's
 * launcher, so it uses the JDK alone.
 *
 * <pre>
 * leader URLS PASSWORD-FILES [OPTION…]                             prints the id of the member that leads
 * prepare-samples URLS PASSWORD-FILES TOKEN-FILE FOLDER [OPTION…]  writes a token for the samples and publishes their configuration
 * prepare-demo URLS PASSWORD-FILES TOKEN-FOLDER FOLDER [OPTION…]   does the same for the demo's applications and namespaces
 * </pre>
 *
 * URLS and PASSWORD-FILES are lists with commas; the first server that answers and the first file that exists are used. Options are those
 * of the server's commands: {@code --url}, {@code --ca-file}, {@code --user}, {@code --password-file}, {@code --token-file}.
 * The variable ROSTER_LAUNCHER_AUTHORIZATION replaces the credentials with the value of that header.
 * Exit code 1 and one line on stderr when it cannot be done.
 */
final class LauncherCalls {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern LEADER = Pattern.compile("\"leader\"\\s*:\\s*\"([^\"]+)\"");
    private static final Pattern SECRET = Pattern.compile("\"secret\"\\s*:\\s*\"([^\"]+)\"");
    private static final Map<String, String> FORMATS = Map.of("yaml", "yaml", "yml", "yaml", "properties", "properties",
            "json", "json", "txt", "text");

    private static final List<String> DEMO_NAMESPACES = List.of("staging", "production");

    private static final String DEMO_PREFIX = "demo-";
    private static final List<String> OPTIONS = List.of("url", "ca-file", "user", "password-file", "token-file");

    private final HttpClient client;
    private final List<URI> servers;
    private final String authorization;

    private LauncherCalls(String urls, String passwordFiles, Map<String, String> options) throws IOException, Refused {
        servers = List.of(options.getOrDefault("url", urls).split(",")).stream().map(URI::create).toList();
        var given = System.getenv().getOrDefault("ROSTER_LAUNCHER_AUTHORIZATION", "");
        authorization = !given.isEmpty()
                ? given
                : options.containsKey("token-file")
                        ? "Bearer " + secret(options.get("token-file"))
                        : "Basic " + Base64.getEncoder().encodeToString((options.getOrDefault("user", "admin") + ":"
                                + secret(options.getOrDefault("password-file", passwordFiles))).getBytes(UTF_8));
        var builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        if (options.containsKey("ca-file")) {
            builder.sslContext(trusting(options.get("ca-file")));
        }
        client = builder.build();
    }

    private static Map<String, String> options(List<String> arguments) throws Refused {
        var options = new HashMap<String, String>();
        for (var argument : arguments) {
            var equals = argument.indexOf('=');
            if (!argument.startsWith("--") || equals < 0 || !OPTIONS.contains(argument.substring(2, equals))) {
                throw new Refused(
                        "unknown option " + argument + "; there are --" + String.join("=…, --", OPTIONS) + "=…");
            }
            options.put(argument.substring(2, equals), argument.substring(equals + 1));
        }
        return options;
    }

    /** Trusts the authorities in a file, and no others. */
    private static SSLContext trusting(String file) throws Refused {
        try (var certificates = Files.newInputStream(Path.of(file))) {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(certificates)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
            }
            if (trusted.size() == 0) {
                throw new IOException("there is no certificate in it");
            }
            var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new Refused("--ca-file=" + file + " is not a PEM certificate file: " + e.getMessage());
        }
    }

    public static void main(String[] args) throws Exception {
        try {
            var all = List.of(args);
            switch (args[0]) {
                case "leader" ->
                    System.out.println(
                            new LauncherCalls(args[1], args[2], options(all.subList(3, args.length))).leader());
                case "prepare-samples" -> new LauncherCalls(args[1], args[2], options(all.subList(5, args.length)))
                        .prepareSamples(Path.of(args[3]), Path.of(args[4]));
                case "prepare-demo" -> new LauncherCalls(args[1], args[2], options(all.subList(5, args.length)))
                        .prepareDemo(Path.of(args[3]), Path.of(args[4]));
                default -> throw new Refused("unknown command " + args[0]);
            }
        } catch (Refused e) {
            System.err.println("roster: " + e.getMessage());
            System.exit(1);
        }
    }

    private static String secret(String files) throws IOException, Refused {
        for (var file : files.split(",")) {
            var path = Path.of(file);
            if (Files.isReadable(path)) {
                return Files.readString(path).strip();
            }
        }
        throw new Refused("no credentials in " + files + ": has the server finished its first start?");
    }

    private String leader() throws Refused, InterruptedException {
        var leader = LEADER.matcher(expect(call("GET", "/api/v1/cluster", null), 200));
        if (!leader.find()) {
            throw new Refused("there is no leader at the moment");
        }
        return leader.group(1);
    }

    private void prepareSamples(Path tokenFile, Path folder) throws IOException, Refused, InterruptedException {
        saveToken(tokenFile, call("POST", "/api/v1/tokens",
                "{\"description\": \"samples\", \"role\": \"application\", \"ttl\": \"P30D\"}"));
        System.out.println("roster: the samples' token, valid for 30 days, is in " + tokenFile);
        publishAll("default", folder);
    }

    /**
     * Real applications must neither read the demo's items nor call its instances, so it takes only namespaces that are
     * new or have its marker. On a server with real ones of these names, its own have a prefix.
     */
    private void prepareDemo(Path tokens, Path folder) throws IOException, Refused, InterruptedException {
        var used = expect(call("GET", "/api/v1/namespaces", null), 200);
        var prefix = isFree("", used) ? "" : DEMO_PREFIX;
        if (!prefix.isEmpty() && !isFree(prefix, used)) {
            throw new Refused("the demo's environments, also with the prefix " + prefix
                    + ", are already in use, so nothing was"
                    + " changed; give the demo a server of its own with 'ROSTER_DATA=data/demo bin/roster start'");
        }
        Files.writeString(Files.createDirectories(tokens).resolve("prefix"), prefix);
        for (var stage : DEMO_NAMESPACES) {
            var namespace = prefix + stage;
            if (!used.contains(quote(namespace))) {
                expect(call("PUT", marker(namespace), "created by bin/roster samples --demo"), 200, 201);
            }
            publishAll(namespace, folder);
            for (var name : List.of("orders", "inventory")) {
                var application = "/api/v1/namespaces/" + namespace + "/applications/" + name;
                expect(call("PUT", application, "{}"), 200);
                saveToken(tokens.resolve(name + "-" + stage + ".token"),
                        call("POST", application + "/tokens", "{\"description\": \"demo\", \"ttl\": \"P30D\"}"));
            }
        }
    }

    private boolean isFree(String prefix, String used) throws Refused, InterruptedException {
        for (var stage : DEMO_NAMESPACES) {
            if (used.contains(quote(prefix + stage)) && call("GET", marker(prefix + stage), null).statusCode() != 200) {
                return false;
            }
        }
        return true;
    }

    /** A key, because an item would be listed as an application. */
    private static String marker(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/keys/roster-demo";
    }

    private static void saveToken(Path tokenFile, HttpResponse<String> response) throws IOException, Refused {
        var secret = SECRET.matcher(expect(response, 200, 201));
        if (!secret.find()) {
            throw new Refused("the server returned no token");
        }
        Files.deleteIfExists(tokenFile);
        Files.createFile(tokenFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(tokenFile, secret.group(1) + "\n");
    }

    private void publishAll(String namespace, Path folder) throws IOException, Refused, InterruptedException {
        try (var files = Files.list(folder)) {
            for (var file : files.sorted().toList()) {
                publish(namespace, file);
            }
        }
    }

    /** Publishes a file under its name without extension; what is published already stays as somebody may have edited it. */
    private void publish(String namespace, Path file) throws IOException, Refused, InterruptedException {
        var name = file.getFileName().toString();
        var dot = name.lastIndexOf('.');
        var format = FORMATS.get(name.substring(dot + 1));
        if (format == null) {
            return;
        }
        var item = name.substring(0, dot);
        var path = "/api/v1/namespaces/" + namespace + "/configs/" + item;
        if (call("GET", path, null).statusCode() == 200) {
            System.out.println(
                    "roster: configuration " + item + " already exists in " + namespace + " and was not changed");
            return;
        }
        expect(call("PUT", path, "{\"format\": \"" + format + "\", \"content\": " + quote(Files.readString(file))
                + ", \"comment\": \"first version of the sample\"}"), 200, 201);
        System.out.println("roster: configuration " + item + " published in " + namespace);
    }

    /** Sends a request to the first server that answers; one that has no leader counts as not answering. */
    private HttpResponse<String> call(String method, String path, String body) throws Refused, InterruptedException {
        var reason = "";
        for (var server : servers) {
            var request = HttpRequest.newBuilder(server.resolve(path)).timeout(TIMEOUT)
                    .header("Authorization", authorization).header("Content-Type", "application/json")
                    .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body)).build();
            try {
                var response = client.send(request, BodyHandlers.ofString());
                if (response.statusCode() != 503) {
                    return response;
                }
                reason = server + " has no leader yet";
            } catch (ConnectException e) {
                reason = "nothing answers at " + server
                        + "; 'bin/roster start' starts a server, and --url=… names another";
            } catch (SSLHandshakeException e) {
                reason = server + " has no certificate that is trusted for this name: " + e.getMessage()
                        + "; call it by a name in its certificate with --url=…, and name its authority with --ca-file=…";
            } catch (IOException e) {
                reason = server + " does not respond like a Roster server: " + e.getMessage()
                        + "; with TLS it is named by --url=https://…";
            }
        }
        throw new Refused(reason);
    }

    private static String expect(HttpResponse<String> response, Integer... statuses) throws Refused {
        if (List.of(statuses).contains(response.statusCode())) {
            return response.body();
        }
        if (response.statusCode() == 401) {
            throw new Refused(
                    "the server rejects the credentials; give others with --user=… and --password-file=…, or --token-file=…");
        }
        throw new Refused(response.request().method() + " " + response.uri() + " was answered with "
                + response.statusCode() + ": " + response.body());
    }

    private static String quote(String text) {
        var quoted = new StringBuilder("\"");
        for (var character : text.toCharArray()) {
            switch (character) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                default -> quoted.append(character);
            }
        }
        return quoted.append('"').toString();
    }

    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }
}
