package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreClient;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads the current version of secrets in AWS Secrets Manager. */
final class AwsSecrets implements StoreClient {
    private final AwsSession session;

    AwsSecrets(AwsSession session) {
        this.session = session;
    }

    @Override
    public Secret read(String path) {
        JsonNode secret = session.call("secretsmanager.GetSecretValue", path, Map.of("SecretId", path));
        if (secret.hasNonNull("SecretBinary")) {
            throw session.http().failure(Cause.INVALID, "has a binary secret at " + path + "; store it as a string");
        }
        String text = session.http().text(secret, "SecretString");
        Map<String, String> fields = StoreHttp.fields(StoreHttp.parse(text));
        fields.put("", text);
        return new Secret(fields, null, StoreHttp.time(secret.path("CreatedDate")).orElse(null));
    }

    @Override
    public void close() {
        session.http().close();
    }
}
