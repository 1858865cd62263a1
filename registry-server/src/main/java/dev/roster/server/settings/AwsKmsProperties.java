package dev.roster.server.settings;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.secretstore.StoreClients;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A master key in AWS KMS, used with the credentials of the server's environment or pod.
 *
 * @param key Id, ARN or alias of a symmetric key. Setting it enables a master key in AWS KMS.
 * @param region Region of the key; by default the one in its ARN, or {@code AWS_REGION}.
 * @param endpoint URL of KMS; by default that of the region.
 */
public record AwsKmsProperties(@Nullable String key, @Nullable String region, @Nullable String endpoint) {
    private static final String PREFIX = "roster.secrets.aws-kms.";

    /**
     * Returns the client if a key is set. Sends no request.
     *
     * @throws IllegalArgumentException which names the property
     */
    public Optional<RemoteKeyWrapping> open(StoreClients clients, Map<String, String> environment) {
        if (key == null || key.isBlank()) {
            return Optional.empty();
        }
        OutgoingCalls.require(PREFIX + "key", key, "(arn:[\\w-]+:kms:[\\w-]+:\\d+:)?[\\w/-]+",
                "a key id, an ARN or alias/NAME");
        String implied = key.startsWith("arn:") ? key.split(":", -1)[3] : environment.get("AWS_REGION");
        try {
            return Optional
                    .of(clients.awsKms(new StoreConnection(null, endpoint, null, Auth.AWS_ENVIRONMENT, null, null,
                            null, null, region == null ? implied : region, null), key));
        } catch (InvalidArgumentException e) {
            throw new IllegalArgumentException(PREFIX + (e.field().equals("connection.region") ? "region" : "endpoint")
                    + " is missing or not valid, expected " + e.expected(), e);
        }
    }
}
