package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreConnection;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest {
    private static final String ARN = "arn:aws:secretsmanager:eu-west-1:111122223333:secret:";

    @ParameterizedTest
    @ValueSource(strings = {"/prod/", ARN, ARN + "prod/", ARN + "/prod/"})
    void anAwsPrefixMayNameAnotherAccount(String prefix) {
        assertThat(aws(prefix).prefix()).isEqualTo(prefix);
    }

    @ParameterizedTest
    @ValueSource(strings = {"arn:", "arn:aws:secretsmanager:us-east-1:111122223333:secret:", ARN + "a:", ARN + "../"})
    void anArnNamesTheRegionOfTheStoreAndOneAccount(String prefix) {
        assertThatThrownBy(() -> aws(prefix)).hasMessageContaining("connection.prefix").hasMessageContaining(ARN);
    }

    private static StoreConnection aws(String prefix) {
        return StoreSettings.connection(new StoreConnection(StoreConnection.Type.AWS_SECRETS_MANAGER,
                "http://127.0.0.1:1", null, StoreConnection.Auth.AWS_ENVIRONMENT, null, null, null, null, "eu-west-1",
                prefix));
    }
}
