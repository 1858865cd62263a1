package dev.roster.server.trust;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.settings.RosterProperties;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Settings only: nothing here sends a request. */
class KeyProvidersTest {
    private static final String TRANSIT = "transit.address=http://127.0.0.1:1 transit.credential-file=absent";
    private static final String AWS = "aws-kms.endpoint=http://127.0.0.1:1 aws-kms.key=arn:aws:kms:eu-central-1:1:key/a";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            provider=transit                                 | provider is transit, expected one of those that are configured: local
            TRANSIT AWS                                      | provider is not set
            transit.address=http://127.0.0.1:1               | transit.credential-file is not set
            TRANSIT transit.address=http://a:hush@127.0.0.1  | transit.address is not valid
            TRANSIT transit.auth=ldap                        | transit.auth is not valid, expected token, approle or kubernetes
            TRANSIT transit.auth=approle                     | transit.role is not set
            TRANSIT transit.key=a/b                          | transit.key is not valid
            TRANSIT transit.mount=/transit                   | transit.mount is not valid
            TRANSIT transit.ca-file=absent                   | transit.ca-file is absent
            TRANSIT transit.ca-file=pom.xml                  | transit.ca-file is not valid
            AWS aws-kms.key=arn:aws                          | aws-kms.key is not valid
            AWS aws-kms.key=alias/roster                     | aws-kms.region is missing
            AWS aws-kms.endpoint=127.0.0.1                   | aws-kms.endpoint is missing or not valid
            """)
    void invalidSettingsStopTheStart(String settings, String message) {
        assertThatThrownBy(() -> open(settings)).isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("roster.secrets." + message).hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @CsvSource({"TRANSIT, transit.credential-file is absent", "AWS, the server has no credentials",
            "TRANSIT AWS provider=local, no local key"})
    void theChosenProviderWrapsAndMissingCredentialsStopOnlySecrets(String settings, String message) {
        try (KeyProviders providers = open(settings)) {
            assertThatThrownBy(providers::current).isInstanceOf(MasterKeyUnavailableException.class)
                    .hasMessageContaining(message);
        }
    }

    private static KeyProviders open(String settings) {
        Map<String, String> map = new HashMap<>();
        for (String setting : settings.replace("TRANSIT", TRANSIT).replace("AWS", AWS).split(" ")) {
            map.put("secrets." + setting.split("=")[0], setting.split("=")[1]);
        }
        return KeyProviders.of(KeyWrapping.unavailable("no local key"),
                new Binder(new MapConfigurationPropertySource(map)).bindOrCreate("secrets",
                        RosterProperties.Secrets.class),
                Map.of(), new RejectedSignIns(null, InstantSource.system()), InstantSource.fixed(Instant.EPOCH));
    }
}
