package dev.roster.cli.connection;

import dev.roster.api.Problem;
import dev.roster.cli.command.CommandRunner;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Terminal;
import dev.roster.client.AddressStatus;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiResponse;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.RosterUnavailableException;
import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/** The options for connecting to a running server. An option wins over its variable, and that over the context. */
public final class ServerConnection {
    private static final String API = "/api/v1";
    private static final String TYPE = "Content-Type";
    private static final String JSON = "application/json";
    /** Imports and backups take as long as the store is large. */
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(5);

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Option(names = "--url", paramLabel = "ADDRESS", scope = ScopeType.INHERIT, description = "The server, or several with commas. Default: http://127.0.0.1:7400.")
    private @Nullable String url;

    @Option(names = "--user", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The user name. Default: admin.")
    private @Nullable String user;

    @Option(names = "--password-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with the user's password in its first line. Default: data/admin-password.")
    private @Nullable String passwordFile;

    @Option(names = "--token-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with a token in its first line, in place of user and password.")
    private @Nullable String tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "Trusted CA certificates (PEM) for a server with TLS.")
    private @Nullable String caFile;

    @Option(names = "--context", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The servers and token that 'login' has saved under this name. Default: the current one.")
    private @Nullable String contextName;

    private @Nullable Contexts saved;
    private Optional<Contexts.Context> selected = Optional.empty();
    private boolean resolved;
    private volatile Failures.TokenSource source = Failures.TokenSource.GIVEN;
    private volatile @Nullable RosterClient client;

    /** In a mixin of a mixin, picocli injects the outer mixin and not the command. */
    void attach(CommandSpec owner) {
        command = owner;
    }

    public Terminal terminal() {
        return CommandRunner.of(command).terminal();
    }

    private Optional<String> setting(@Nullable String option, String variable) {
        return Optional.ofNullable(option).or(() -> terminal().variable("ROSTER_CLI_" + variable));
    }

    private List<String> givenUrls() {
        return setting(url, "URL").stream().flatMap(urls -> Stream.of(urls.split(",", -1)))
                .map(one -> one.strip().replaceFirst("/$", "")).toList();
    }

    synchronized Contexts contexts() throws Refused {
        if (saved == null) {
            saved = Contexts.read(terminal());
        }
        return saved;
    }

    /** Returns the name of the context that was chosen, or of the current one. */
    Optional<String> contextName() throws Refused {
        String current = contexts().current();
        return setting(contextName, "CONTEXT").or(() -> Optional.ofNullable(current));
    }

    /** Makes {@code login} and {@code logout} start from the context of a name, if that is one of the given servers. */
    synchronized void select(String name) throws Refused {
        Contexts all = contexts();
        Contexts.Context known = all.contexts().get(name);
        selected = known != null && known.urls().containsAll(givenUrls()) ? Optional.of(known) : Optional.empty();
        resolved = true;
    }

    /** A context's token goes to its own servers only. A call that names server and credentials uses no context. */
    private synchronized Optional<Contexts.Context> context() throws Refused {
        if (!resolved) {
            for (String name : List.of("URL", "TOKEN", "NAMESPACE", "CONTEXT")) {
                // A pipeline's missing secret looks like this, and must not turn into another user or environment.
                if ("".equals(terminal().variables().get("ROSTER_CLI_" + name))) {
                    throw new Refused("ROSTER_CLI_" + name + " is empty. Give it a value, or unset it.");
                }
            }
            boolean chosen = setting(contextName, "CONTEXT").isPresent();
            String name = !chosen && hasCredentials() && !givenUrls().isEmpty() ? null : contextName().orElse(null);
            if (name != null) {
                Contexts.Context found = contexts().get(name);
                if (found.urls().containsAll(givenUrls())) {
                    selected = Optional.of(found);
                } else if (chosen) {
                    throw new Refused("The context " + name + " is for " + found.urls() + ", not for " + givenUrls()
                            + ". Give either the context, or --url or ROSTER_CLI_URL.");
                }
            }
            resolved = true;
        }
        return selected;
    }

    /** Tells whether an address was given. */
    public boolean hasAddress() {
        return url != null;
    }

    List<String> urls() throws Refused {
        List<String> given = givenUrls();
        return given.isEmpty() ? context().map(Contexts.Context::urls).orElse(List.of("http://127.0.0.1:7400")) : given;
    }

    /** Returns the addresses of the servers, separated by commas. */
    public String addresses() throws Refused {
        return String.join(",", urls());
    }

    /** Returns the address of the server; of several, the one that the client talks to. */
    public String address() throws Refused {
        RosterClient open = client;
        return open == null
                ? urls().get(0)
                : open.addresses().stream().filter(AddressStatus::inUse).findFirst().orElseThrow().address().toString();
    }

    /** Returns the namespace, given the command's option for it. */
    public String namespace(@Nullable String option) throws Refused {
        return setting(option, "NAMESPACE").orElse(context().map(Contexts.Context::namespace).orElse("default"));
    }

    /** Warns a user who may expect the current context's namespace. */
    void warnOfUnusedContext(@Nullable String namespaceOption) throws Refused {
        if (setting(namespaceOption, "NAMESPACE").isPresent() || context().isPresent()) {
            return;
        }
        try {
            String current = contexts().current();
            if (current != null && !"default".equals(contexts().get(current).namespace())) {
                terminal().err().println("roster: warning: The namespace is default, because a call with its own URL"
                        + " and credentials uses no context. Give --namespace or --context.");
            }
        } catch (Refused e) {
            // This call does not depend on the file of contexts.
        }
    }

    /** Includes variables, which may have been set for one call only. */
    String selectingOptions() {
        return option("context", setting(contextName, "CONTEXT").orElse(null))
                + option("url", setting(url, "URL").orElse(null))
                + option("ca-file", caFile) + option("user", user) + option("password-file", passwordFile)
                + option("token-file", tokenFile);
    }

    private static String option(String name, @Nullable String value) {
        if (value == null) {
            return "";
        }
        return " --" + name + "=" + (value.matches("[\\w.,:/@-]+") ? value : "'" + value.replace("'", "'\\''") + "'");
    }

    /** Returns the file of the trusted authorities; null for those of the JDK. */
    public @Nullable String caFile() throws Refused {
        return setting(caFile, "CA_FILE").orElse(context().map(Contexts.Context::caFile).orElse(null));
    }

    /** Returns the client, which is closed when the command ends. */
    public synchronized RosterClient roster() throws IOException, Refused {
        if (client == null) {
            client = connect(currentCredentials());
        }
        return client;
    }

    RosterClient connect(Credentials credentials) throws Refused {
        return connect(() -> credentials);
    }

    private RosterClient connect(Supplier<Credentials> credentials) throws Refused {
        RosterClientBuilder builder = RosterClient.builder().credentials(credentials);
        try {
            builder.addresses(urls().stream().map(URI::create).toList());
        } catch (IllegalArgumentException e) {
            throw new Refused("--url=" + addresses() + " is not a server URL such as https://roster.example.org:7400.");
        }
        boolean alone = urls().size() == 1;
        builder.connectTimeout(alone ? TrustedCertificates.CONNECT_TIMEOUT : FAILOVER_TIMEOUT)
                .requestTimeout(REQUEST_TIMEOUT).retryFor(Duration.ofSeconds(alone ? 3 : 40));
        String trusted = caFile();
        if (trusted != null) {
            builder.sslContext(TrustedCertificates.context("--ca-file", trusted));
        }
        RosterClient opened = builder.build();
        CommandRunner.of(command).atEnd(opened::close);
        if (!alone) {
            findMember(opened);
        }
        return opened;
    }

    /**
     * Leaves the client at a member that answers, because a write that a hanging one has taken cannot be repeated. This
     * request alone has a short timeout, and so it has no password, which a busy member takes seconds to check.
     */
    private static void findMember(RosterClient client) {
        try {
            client.as(Credentials::none).retryingFor(FAILOVER_TIMEOUT.multipliedBy(2)).api()
                    .tell(ApiCall.get("/identity").patient(FAILOVER_TIMEOUT.minus(REQUEST_TIMEOUT)));
        } catch (RosterRejectedException e) {
            // A refusal is an answer.
        } catch (RosterUnavailableException e) {
            if (!(e.getCause() instanceof HttpTimeoutException)) {
                throw e;
            }
        }
    }

    /** Describes a failure of a request. */
    public Refused failure(RosterException e) throws Refused {
        return Failures.of(e, addresses(), source);
    }

    /** Returns the JSON at a path. */
    public InputStream get(String path) throws IOException, Refused {
        return call("GET", path, "");
    }

    /** Sends a request, with a JSON body unless that is empty. */
    public InputStream call(String method, String path, String json) throws IOException, Refused {
        ApiCall call = request(method, path);
        return exchange(json.isEmpty() ? call : call.body(json.getBytes(StandardCharsets.UTF_8)).header(TYPE, JSON));
    }

    /** Puts JSON in place of a version, 0 for none. */
    public InputStream replace(String path, long version, String json) throws IOException, Refused {
        ApiCall call = request("PUT", path).body(json.getBytes(StandardCharsets.UTF_8)).header(TYPE, JSON);
        return exchange(version == 0 ? call : call.replacing(version));
    }

    /** Sends a request with a binary body. */
    public InputStream send(String method, String path, byte[] body) throws IOException, Refused {
        return exchange(request(method, path).body(body));
    }

    /** Copies the bytes at a path. */
    public void download(String path, OutputStream out) throws IOException, Refused {
        try {
            roster().api().download(request("GET", path), out);
        } catch (RosterRejectedException e) {
            throw rejected(e.problem());
        } catch (RosterException e) {
            throw failure(e);
        }
    }

    private static ApiCall request(String method, String path) {
        String below = path.substring(API.length());
        ApiCall call = switch (method) {
            case "GET" -> ApiCall.get(below);
            case "PUT" -> ApiCall.put(below);
            case "DELETE" -> ApiCall.delete(below);
            default -> ApiCall.post(below);
        };
        return call.header("Accept", "*/*").patient(PATIENCE);
    }

    private InputStream exchange(ApiCall call) throws IOException, Refused {
        ApiResponse response;
        try {
            response = roster().api().exchange(call, Integer.MAX_VALUE);
        } catch (RosterException e) {
            throw failure(e);
        }
        String body = response.body();
        if (response.status() / 100 == 2) {
            return new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
        }
        try {
            Problem problem = Json.MAPPER.readValue(body, Problem.class);
            if (problem != null && problem.detail() != null) {
                throw rejected(problem);
            }
        } catch (JacksonException e) {
            // A proxy's page, which is quoted below.
        }
        throw new Refused(addresses() + " answered " + response.status() + ": "
                + body.substring(0, Math.min(body.length(), 1000)));
    }

    private Refused rejected(Problem problem) throws Refused {
        if ("confirmation-required".equals(problem.code())) {
            return new Refused(ExitCode.CONFLICT, Failures.describe(problem), problem);
        }
        return new Refused(ExitCode.FAILED, addresses() + " answered " + problem.status() + ": " + problem.code() + ": "
                + Failures.describe(problem, source), problem);
    }

    /** Returns a new HTTP client that trusts the CA file. */
    public HttpClient client() throws Refused {
        return TrustedCertificates.httpClient(caFile());
    }

    /** The value of the Authorization header, which may change while a command runs. */
    public interface Authorization {
        String value() throws Refused;
    }

    /** Returns the authorization for requests with {@link #client}. */
    public Authorization authorization() throws IOException, Refused {
        Supplier<Credentials> credentials = currentCredentials();
        return () -> {
            try {
                return credentials.get().authorization().orElseThrow();
            } catch (ProviderFailure e) {
                throw e.refused();
            }
        };
    }

    private Supplier<Credentials> currentCredentials() throws IOException, Refused {
        Contexts.Context context = hasCredentials() || user != null ? null : context().orElse(null);
        if (context == null || context.sso() == null) {
            Credentials fixed = credentials();
            return () -> fixed;
        }
        source = Failures.TokenSource.PROVIDER;
        var refreshing = new RefreshingCredentials(terminal(), contextName().orElseThrow(), context);
        try {
            // Commands that wait for an unavailable server must not wait for a login that has ended.
            refreshing.get();
        } catch (ProviderFailure e) {
            throw e.refused();
        }
        return refreshing;
    }

    boolean hasCredentials() {
        return passwordFile != null || setting(tokenFile, "TOKEN").isPresent();
    }

    /** Makes the user of the selected context the default. */
    synchronized void assumeLastUser() {
        if (user == null && (passwordFile != null || !hasCredentials())) {
            user = selected.map(Contexts.Context::user).orElse(null);
        }
    }

    @Nullable
    String user() {
        return user;
    }

    Credentials credentials() throws IOException, Refused {
        try {
            if (tokenFile != null) {
                return Credentials.token(secret(tokenFile));
            }
            String token = passwordFile != null || user != null
                    ? null
                    : setting(null, "TOKEN").orElse(context().map(Contexts.Context::token).orElse(null));
            if (context().filter(one -> one.issued() && one.token().equals(token)).isPresent()) {
                source = Failures.TokenSource.LOGIN;
            }
            // The launchers name the file of the member on this machine.
            return token != null
                    ? Credentials.token(token.strip())
                    : Credentials.user(Objects.requireNonNullElse(user, "admin"),
                            secret(setting(passwordFile, "ADMIN_PASSWORD_FILE").orElse("data/admin-password")));
        } catch (IllegalArgumentException e) {
            throw new Refused("The credentials are malformed: " + e.getMessage() + ".");
        }
    }

    private String secret(String file) throws IOException, Refused {
        Path path = Path.of(file);
        boolean piped = file.equals("-");
        if (!piped && (!Files.exists(path) || Files.isDirectory(path))) {
            throw new Refused("There is no file " + file
                    + ". Give credentials of an admin or another user: --user=… with --password-file=…, or --token-file=…. Or run 'roster login'.");
        }
        try (InputStream in = piped ? terminal().in() : Files.newInputStream(path)) {
            return DecodedText.of(in.readNBytes(64 * 1024), null).text().strip().lines().findFirst().orElse("");
        } catch (MalformedTextException e) {
            throw new Refused(file + " " + e.getMessage() + ".");
        }
    }
}
