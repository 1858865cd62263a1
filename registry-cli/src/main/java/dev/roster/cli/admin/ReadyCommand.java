package dev.roster.cli.admin;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.Failures;
import dev.roster.cli.connection.TrustedCertificates;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A readiness probe for where there is no curl: in the image, and so in the chart's test. */
@Command(name = "ready", description = "Exits with 0 if the servers have a leader, have caught up and accept new data. Needs no credentials.", footer = "%nExample: bin/roster ready --url=http://10.0.0.1:7400,http://10.0.0.2:7400 --wait=60")
public final class ReadyCommand implements Callable<String> {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String READY = "is ready";

    @Option(names = "--url", paramLabel = "ADDRESSES", split = ",", description = "The servers, separated by commas. Default: http://127.0.0.1:7400.")
    private @Nullable List<String> urls;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "Trusted CA certificates (PEM) for a server with TLS.")
    private @Nullable String caFile;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "How long to retry while a server is not ready. Default: no retries.")
    private int wait;

    private record Answer(String url, String says) {}

    @Override
    public String call() throws Refused, InterruptedException {
        long began = System.nanoTime();
        HttpClient client = TrustedCertificates.httpClient(caFile);
        while (true) {
            List<Answer> answers = new ArrayList<>();
            for (String url : urls == null ? List.of("http://127.0.0.1:7400") : urls) {
                answers.add(new Answer(url, ask(client, url)));
            }
            String report = answers.stream().map(answer -> answer.url() + " " + answer.says())
                    .collect(Collectors.joining("\n"));
            if (answers.stream().allMatch(answer -> answer.says().equals(READY))) {
                return report;
            }
            if (System.nanoTime() - began >= Duration.ofSeconds(wait).toNanos()) {
                throw new Refused("Not all servers are ready.\n" + report);
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private static String ask(HttpClient client, String url) throws Refused, InterruptedException {
        try {
            int status = client.send(
                    HttpRequest.newBuilder(URI.create(url + "/actuator/health/writers")).timeout(TIMEOUT).build(),
                    BodyHandlers.discarding()).statusCode();
            return switch (status) {
                case 200 -> READY;
                case 503 ->
                    "is not ready: it knows no leader, has not caught up, lacks a master key, or its disk is full. Its log says which.";
                default -> "answers " + status + ", which Roster does not. Check the address.";
            };
        } catch (IllegalArgumentException e) {
            throw new Refused("--url=" + url + " is not a server URL: " + e.getMessage());
        } catch (SSLException e) {
            return "has no certificate that is trusted for this name: "
                    + Failures.rootCause(e).getMessage()
                    + ". Name its authority with --ca-file=….";
        } catch (IOException e) {
            return "does not respond (" + Failures.rootCause(e).getClass().getSimpleName()
                    + ").";
        }
    }
}
