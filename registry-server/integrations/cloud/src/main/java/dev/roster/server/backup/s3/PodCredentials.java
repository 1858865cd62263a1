package dev.roster.server.backup.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * The temporary credentials of a pod's IAM role: IRSA first, then EKS Pod Identity. The SDK's providers cache them,
 * and refresh them on the calling thread minutes before they expire. The SDK's default chains are not used, because
 * they end at the instance metadata service, which hands out the role of the node.
 */
public final class PodCredentials implements S3Credentials.Source {
    private static final String WEB_TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String ROLE = "AWS_ROLE_ARN";
    private static final String STS_URL = "AWS_ENDPOINT_URL_STS";
    private static final String AGENT_URL = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
    private static final String AGENT_TOKEN_FILE = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
    private static final int MAX_REASON = 400;

    private final List<Provider> chain;

    private PodCredentials(List<Provider> chain) {
        this.chain = chain;
    }

    /**
     * Returns the providers whose variables are set, or nothing. Sends no request.
     *
     * @param environment the variables of the process; the SDK reads those of Pod Identity again by itself
     * @param region the region of STS, unless {@code AWS_REGION} is set
     * @param timeout for connecting to STS, and for each read
     * @throws IllegalArgumentException if the variables are incomplete or malformed
     */
    public static Optional<PodCredentials> of(Map<String, String> environment, String region, Duration timeout) {
        Map<String, String> set = new HashMap<>(environment);
        set.values().removeIf(String::isBlank);
        set.replaceAll((_, value) -> value.strip());
        List<Provider> chain = new ArrayList<>();
        if (set.containsKey(WEB_TOKEN_FILE)) {
            Path token = Path.of(set.get(WEB_TOKEN_FILE));
            String role = required(set, ROLE, WEB_TOKEN_FILE);
            chain.add(new Provider("IRSA", token,
                    StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts(set, region, timeout))
                            .webIdentityTokenFile(token).roleArn(role)
                            .roleSessionName(set.getOrDefault("AWS_ROLE_SESSION_NAME", "roster")).build(),
                    "Check that the trust policy of " + role
                            + " names the pod's service account, and that STS is reachable"));
        }
        // The SDK would prefer the relative URI, which leads to the metadata service of ECS.
        if (set.containsKey(AGENT_URL) && !set.containsKey("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")) {
            chain.add(new Provider("EKS Pod Identity", Path.of(required(set, AGENT_TOKEN_FILE, AGENT_URL)),
                    ContainerCredentialsProvider.create(),
                    "Check that the Pod Identity Agent runs on the node, and that the service account has an association"));
        }
        return chain.isEmpty() ? Optional.empty() : Optional.of(new PodCredentials(chain));
    }

    private static String required(Map<String, String> variables, String name, String by) {
        String value = variables.get(name);
        if (value == null) {
            throw new IllegalArgumentException("The variable " + by + " is set, but " + name + " is not. Set both");
        }
        return value;
    }

    /** Without an explicit region and defaults mode, the SDK may ask the instance metadata service for them. */
    private static StsClient sts(Map<String, String> variables, String region, Duration timeout) {
        StsClientBuilder sts = StsClient.builder().region(Region.of(variables.getOrDefault("AWS_REGION", region)))
                .defaultsMode(DefaultsMode.STANDARD).credentialsProvider(AnonymousCredentialsProvider.create())
                .overrideConfiguration(settings -> settings.defaultProfileFile(ProfileFile.aggregator().build()))
                .httpClient(UrlConnectionHttpClient.create(uri -> open(uri, timeout)));
        String url = variables.get(STS_URL);
        if (url != null) {
            if (!url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/?")) {
                throw new IllegalArgumentException("The variable " + STS_URL + " is " + Bucket.shown(url)
                        + ", expected a URL such as https://sts.eu-central-1.amazonaws.com");
            }
            sts.endpointOverride(URI.create(url));
        }
        return sts.build();
    }

    /** Uses the JVM's proxy settings, as the requests to S3 do. The SDK's default also reads {@code HTTPS_PROXY}. */
    private static HttpURLConnection open(URI uri, Duration timeout) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout((int) timeout.toMillis());
            connection.setReadTimeout((int) timeout.toMillis());
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public S3Credentials get() throws IOException {
        List<String> failures = new ArrayList<>();
        for (Provider provider : chain) {
            try {
                AwsCredentials given = provider.sdk().resolveCredentials();
                return new S3Credentials(given.accessKeyId(), given.secretAccessKey(),
                        given instanceof AwsSessionCredentials session ? session.sessionToken() : null);
            } catch (RuntimeException e) {
                // Not kept as the cause: its message may quote the token.
                failures.add(provider.name() + " gave no credentials: " + provider.explain(e));
            }
        }
        throw new IOException(String.join(". ", failures));
    }

    private record Provider(String name, Path tokenFile, AwsCredentialsProvider sdk, String fix) {

        String explain(RuntimeException failure) {
            String token;
            try {
                token = Files.readString(tokenFile).strip();
            } catch (IOException e) {
                return "the token file " + tokenFile
                        + " cannot be read. Check that it is mounted, and readable by the user of this process";
            }
            if (token.isEmpty()) {
                return "the token file " + tokenFile + " is empty";
            }
            Throwable root = failure;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            String reason = Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
            if (root.getMessage() != null && !reason.contains(root.getMessage())) {
                reason += " (" + root.getMessage() + ")";
            }
            reason = reason.replace(token, "***").replaceAll("\\p{Cntrl}", " ");
            return reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("[. ]+$", "") + ". " + fix;
        }
    }
}
