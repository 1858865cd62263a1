package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.backup.s3.PodCredentials;
import dev.roster.server.backup.s3.S3Credentials;
import dev.roster.server.secretstore.StoreHttp.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import tools.jackson.databind.JsonNode;

/**
 * Signed calls in the JSON protocol of AWS. Thread-safe.
 *
 * <p>The SDK signs them and provides the credentials. Its service clients are not used for these three operations: they
 * put no limit on the size of a response, and their errors would still have to be classified and cleared of secrets.
 *
 * @param service its name in signatures and host names
 */
record AwsSession(StoreHttp http, String service, String region, S3Credentials.Source credentials,
        InstantSource clock) {

    static String endpoint(String service, String region) {
        return "https://" + service + "." + region
                + (region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com");
    }

    /** Returns the credentials of the environment or the pod, as for backups. Without any, each call fails. */
    static S3Credentials.Source serverCredentials(Map<String, String> environment, String region, Duration timeout) {
        try {
            return S3Credentials.ofEnvironment(environment).<S3Credentials.Source>map(found -> () -> found)
                    .or(() -> PodCredentials.of(environment, region, timeout))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "the server has no credentials. Set AWS_ACCESS_KEY_ID and"
                                    + " AWS_SECRET_ACCESS_KEY, or give its service account an IAM role by IRSA or Pod Identity"));
        } catch (IllegalArgumentException e) {
            return () -> {
                throw new IOException(e.getMessage(), e);
            };
        }
    }

    /**
     * Returns the body of a successful response.
     *
     * @param resource what the call is about, for messages
     */
    JsonNode call(String target, String resource, Map<String, Object> body) {
        S3Credentials given;
        try {
            given = credentials.get();
        } catch (IOException e) {
            throw http.failure(Cause.UNAUTHENTICATED, "was not called: " + e.getMessage());
        }
        String json = StoreHttp.json(body);
        Response response = http.send(http.uri(""), sign(target, json, given), json, true);
        if (response.isOk()) {
            return response.json();
        }
        if (response.isThrottled()) {
            throw http.throttled();
        }
        JsonNode error = response.json();
        String type = error.path("__type").asString("");
        String code = type.substring(type.indexOf('#') + 1).split(":", 2)[0];
        String message = error.path(error.has("Message") ? "Message" : "message").asString("");
        Cause cause = cause(code, message, response);
        // A rejected signature is explained with the whole request, and differently every time.
        throw http.failure(cause, cause == Cause.UNAUTHENTICATED
                ? "rejects the credentials or the server's time" + StoreHttp.reason(code, List.of())
                : "responded with " + response + " for " + resource + StoreHttp.reason(code + " " + message,
                        List.of(Objects.requireNonNullElse(given.sessionToken(), ""),
                                body.getOrDefault("Plaintext", "").toString())));
    }

    private static Cause cause(String code, String message, Response response) {
        return switch (code.replaceFirst("Exception$", "")) {
            case "ResourceNotFound", "NotFound" -> Cause.NOT_FOUND;
            case "InvalidRequest" -> message.contains("delet") ? Cause.NOT_FOUND : Cause.INVALID;
            case "AccessDenied", "NotAuthorized", "DecryptionFailure", "Disabled", "KMSInvalidState" -> Cause.DENIED;
            case "UnrecognizedClient", "InvalidClientTokenId", "InvalidSignature", "SignatureDoesNotMatch",
                    "IncompleteSignature", "ExpiredToken", "RequestExpired" ->
                Cause.UNAUTHENTICATED;
            default -> response.cause();
        };
    }

    private Map<String, String> sign(String target, String body, S3Credentials given) {
        SdkHttpRequest request = SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(http.uri(""))
                .putHeader("Content-Type", "application/x-amz-json-1.1").putHeader("X-Amz-Target", target).build();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        AwsV4HttpSigner.create().sign(signing -> signing.identity(given.identity()).request(request)
                .payload(ContentStreamProvider.fromUtf8String(body))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, clock.withZone(ZoneOffset.UTC))).request()
                .forEachHeader((name, values) -> headers.put(name, values.getFirst()));
        headers.remove("Host");
        return headers;
    }
}
