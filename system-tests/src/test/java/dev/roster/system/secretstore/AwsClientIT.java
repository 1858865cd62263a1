package dev.roster.system.secretstore;

import static dev.roster.system.secretstore.StoreFailures.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.api.secrets.StoreConnection.Type;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.secretstore.StoreClients;
import dev.roster.server.settings.CaFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client of Secrets Manager against moto. */
@Tag("long")
class AwsClientIT {
    private static final String ACCOUNT = "{\"password\": \"pä\\\"ss\", \"rate\": 1.10, \"none\": null}";

    @Test
    void readsFieldsAndWholeTextsWithValidSignatures(@TempDir Path directory) throws IOException {
        try (MotoServer moto = new MotoServer(directory);
                StoreClient client = open(moto, Auth.AWS_ENVIRONMENT, null, "")) {
            moto.create("shop/db", "{not JSON");
            assertThat(client.read("shop/db").fields()).isEqualTo(Map.of("", "{not JSON"));
            moto.rotate("shop/db", ACCOUNT);
            assertThat(client.read("shop/db").fields())
                    .isEqualTo(Map.of("", ACCOUNT, "password", "pä\"ss", "rate", "1.10"));

            assertFails(client, "shop/binary", Cause.NOT_FOUND);
            moto.secretsManager("CreateSecret", Map.of("Name", "shop/binary", "SecretBinary", "AAEC"));
            assertFails(client, "shop/binary", Cause.INVALID).contains("store it as a string");
            moto.secretsManager("DeleteSecret", Map.of("SecretId", "shop/binary"));
            assertFails(client, "shop/binary", Cause.NOT_FOUND);

            MotoServer.AccessKey key = moto.requireSignatures("secretsmanager:GetSecretValue");
            try (StoreClient right = open(moto, Auth.ACCESS_KEY, key.id(), key.secret());
                    StoreClient wrong = open(moto, Auth.ACCESS_KEY, key.id(), "mistyped")) {
                assertThat(right.read("shop/db").fields()).containsEntry("", ACCOUNT);
                // Moto reports this in XML, so the cause that AWS gives is in StoreClientsTest.
                assertThatThrownBy(() -> wrong.read("shop/db")).hasMessageContaining("403");
            }
        }
    }

    private static StoreClient open(MotoServer moto, Auth auth, String id, String secret) {
        return new StoreClients(() -> "", MotoServer.ENVIRONMENT, CaFile::trust, LocalService.PATIENCE,
                InstantSource.system())
                .open(new StoreConnection(Type.AWS_SECRETS_MANAGER, moto.uri(), null, auth, null, id, null, null,
                        MotoServer.REGION, ""), secret);
    }
}
