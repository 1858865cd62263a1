package dev.roster.system.secretstore;

import dev.roster.system.Tools;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Moto, a stand-in for AWS. Unlike AWS it has no TLS, quotas or key policies, words its errors differently, and accepts
 * any signature until {@link #requireSignatures}.
 */
public final class MotoServer extends LocalService {
    public static final String REGION = "eu-central-1";
    public static final String ACCESS_KEY_ID = "AKIAROSTERTEST";
    public static final String SECRET_ACCESS_KEY = "secret-access-key-of-the-test";
    /** For every process that calls it. */
    public static final Map<String, String> ENVIRONMENT = Map.of("AWS_ACCESS_KEY_ID", ACCESS_KEY_ID,
            "AWS_SECRET_ACCESS_KEY", SECRET_ACCESS_KEY, "AWS_REGION", REGION, "AWS_EC2_METADATA_DISABLED", "true");

    record AccessKey(String id, String secret) {}

    public MotoServer(Path directory) throws IOException {
        super(directory);
        launch("/moto-api/", ENVIRONMENT, Tools.requireFromConda("moto", "moto_server").toString(), "-H", "127.0.0.1",
                "-p", String.valueOf(port));
    }

    public void create(String name, String text) {
        secretsManager("CreateSecret", Map.of("Name", name, "SecretString", text));
    }

    public void rotate(String name, String text) {
        secretsManager("PutSecretValue", Map.of("SecretId", name, "SecretString", text));
    }

    public JsonNode secretsManager(String action, Map<String, ?> body) {
        return call("secretsmanager", "secretsmanager." + action, body);
    }

    public JsonNode kms(String action, Map<String, ?> body) {
        return call("kms", "TrentService." + action, body);
    }

    /** From now on only the returned key is accepted, and only for one action. The other methods stop working. */
    AccessKey requireSignatures(String action) {
        iam("CreateUser");
        iam("PutUserPolicy&PolicyName=roster&PolicyDocument=" + URLEncoder.encode("""
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"%s","Resource":"*"}]}"""
                .formatted(action), StandardCharsets.UTF_8));
        String key = iam("CreateAccessKey");
        send("POST", "/moto-api/reset-auth", "0", Map.of("Content-Type", "text/plain"));
        return new AccessKey(key.split("</?AccessKeyId>")[1], key.split("</?SecretAccessKey>")[1]);
    }

    private String iam(String action) {
        return send("POST", "/", "Version=2010-05-08&UserName=roster&Action=" + action,
                Map.of("Content-Type", "application/x-www-form-urlencoded", "Authorization", scope("iam")));
    }

    private JsonNode call(String service, String target, Map<String, ?> body) {
        return JSON.readTree(send("POST", "/", JSON.writeValueAsString(body), Map.of("X-Amz-Target", target,
                "Content-Type", "application/x-amz-json-1.1", "Authorization", scope(service))));
    }

    /** Moto finds the service and the region in this header. */
    private static String scope(String service) {
        return "AWS4-HMAC-SHA256 Credential=%s/20260101/%s/%s/aws4_request, SignedHeaders=host, Signature=0"
                .formatted(ACCESS_KEY_ID, REGION, service);
    }
}
