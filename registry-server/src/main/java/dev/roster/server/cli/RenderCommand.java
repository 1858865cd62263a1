package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.TrustedCertificates;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import dev.roster.client.RosterException;
import dev.roster.client.TokenFile;
import dev.roster.client.WatchStatus;
import dev.roster.server.render.FileReport;
import dev.roster.server.render.InvalidDefinitionException;
import dev.roster.server.render.Renderer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Renders files on a host that has no agent. */
@Command(name = "render", description = "Writes files from services, configuration and keys by templates, and keeps them current until stopped.", footer = "%nExample: bin/roster render /etc/roster/files --url=https://roster:7400 --token-file=token --preview")
final class RenderCommand implements Callable<String> {
    private static final Duration LOOK_AT_STREAM = Duration.ofSeconds(1);

    private final PrintStream out;

    @Parameters(paramLabel = "FOLDER", description = "The folder with the definitions (*.yaml) and their templates.")
    private Path folder = Path.of("");

    @Option(names = "--once", description = "Update the files once, then exit.")
    private boolean once;

    @Option(names = "--preview", description = "Print what would be written, secrets too; write and run nothing.")
    private boolean preview;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "How long --once and --preview wait for a server. Default: 30.")
    private int waitSeconds = 30;

    @Option(names = "--namespace", paramLabel = "NAME", description = "The namespace of templates that name none. Default: default.")
    private String namespace = "default";

    @Option(names = "--url", paramLabel = "ADDRESS", split = ",", description = "The members. Default: http://127.0.0.1:7400.")
    private @Nullable List<URI> urls;

    @Option(names = "--user", paramLabel = "NAME", description = "The user name. Default: admin.")
    private String user = "admin";

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the user's password in its first line. Default: data/admin-password.")
    private Path passwordFile = Path.of("data/admin-password");

    @Option(names = "--token-file", paramLabel = "FILE", description = "A file with a token, in place of user and password. It is read again when it changes.")
    private @Nullable Path tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "Trusted CA certificates (PEM) for a server with TLS.")
    private @Nullable String caFile;

    RenderCommand(PrintStream out) {
        this.out = out;
    }

    @Override
    public String call() throws IOException, Refused {
        if (waitSeconds < 1) {
            throw new Refused("--wait=" + waitSeconds + " is too short: give 1 second or more.");
        }
        try (RosterClient client = client()) {
            if (preview) {
                return preview(client);
            }
            if (once) {
                List<FileReport> reports = Renderer.once(folder, client, Duration.ofSeconds(waitSeconds));
                reports.forEach(out::println);
                return summary(reports, "%d written, %d unchanged, %d failed.");
            }
            return follow(client);
        } catch (InvalidDefinitionException e) {
            throw new Refused(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "Stopped.";
        }
    }

    private String preview(RosterClient client) throws InterruptedException, Refused {
        List<Renderer.Preview> previews = Renderer.preview(folder, client, Duration.ofSeconds(waitSeconds));
        for (Renderer.Preview one : previews) {
            out.println("==> " + one.report());
            out.println(one.content());
        }
        return summary(previews.stream().map(Renderer.Preview::report).toList(),
                "%d to write, %d unchanged, %d failed. Nothing was changed.");
    }

    private String summary(List<FileReport> reports, String form) throws Refused {
        requireSome(reports);
        long written = reports.stream().filter(report -> report.outcome() == FileReport.Outcome.WRITTEN).count();
        long failed = reports.stream().filter(report -> !report.outcome().isCurrent()).count();
        String summary = form.formatted(written, reports.size() - written - failed, failed);
        if (failed > 0) {
            throw new Refused(summary);
        }
        return summary;
    }

    private void requireSome(List<FileReport> reports) throws Refused {
        if (reports.isEmpty()) {
            throw new Refused(folder + " has no definition (*.yaml): see docs/operating/rendered-files.md.");
        }
    }

    private String follow(RosterClient client) throws InterruptedException, Refused {
        client.keepToken();
        try (Renderer renderer = Renderer.start(folder, client, new CompositeMeterRegistry(), out::println)) {
            requireSome(renderer.reports());
            Thread onSignal = new Thread(renderer::close, "roster-render-stop");
            Runtime.getRuntime().addShutdownHook(onSignal);
            try {
                tellOfOutages(client);
            } catch (InterruptedException e) {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            }
        }
        return "Stopped.";
    }

    private void tellOfOutages(RosterClient client) throws InterruptedException {
        boolean away = false;
        while (true) {
            Thread.sleep(LOOK_AT_STREAM);
            WatchStatus status = client.watch().status();
            RosterException failure = status.failure();
            if (failure != null && !away) {
                out.println("The watch stream is disconnected, so the files stay as they are: " + failure.getMessage());
                away = true;
            } else if (status.connected() && away) {
                out.println(status.address() + " tells changes again.");
                away = false;
            }
        }
    }

    private RosterClient client() throws IOException, Refused {
        Path secret = tokenFile == null ? passwordFile : tokenFile;
        if (!Files.isRegularFile(secret)) {
            throw new Refused("There is no file " + secret
                    + ". Give credentials of a reader: --token-file=…, or --user=… with --password-file=….");
        }
        try {
            RosterClientBuilder builder = RosterClient.builder().namespace(namespace).subscriber(subscriber())
                    .addresses(urls == null ? List.of(URI.create("http://127.0.0.1:7400")) : urls);
            if (caFile != null) {
                builder.httpClient(TrustedCertificates.httpClient(caFile));
            }
            return (tokenFile == null
                    ? builder.credentials(
                            Credentials.user(user, Files.readString(secret).strip().lines().findFirst().orElse("")))
                    : builder.credentials(new TokenFile(secret))).build();
        } catch (IllegalArgumentException e) {
            throw new Refused("The options name no server, namespace or credentials: " + e.getMessage() + ".");
        }
    }

    /** The subscriber name of this process, which a timed-out drain reports. */
    private static String subscriber() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName().replaceAll("[^A-Za-z0-9.-]", "-");
        } catch (UnknownHostException e) {
            host = "unknown";
        }
        // Processes in containers may share both host name and pid.
        return "render:%.80s:%d:%x".formatted(host, ProcessHandle.current().pid(), System.nanoTime() & 0xFFFF);
    }
}
