package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.StartRefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class OidcPropertiesTest {

    private static OidcProperties bind(String settings) {
        MockEnvironment environment = new MockEnvironment();
        for (String setting : settings.split(";", -1)) {
            String[] parts = setting.split("=", 2);
            environment.setProperty("roster.security.oidc." + parts[0], parts[1]);
        }
        return Binder.get(environment).bindOrCreate("roster.security.oidc", OidcProperties.class);
    }

    @Test
    void takesSeveralClaimsForGroups() {
        assertThat(bind("opaque-access-tokens=true;groups-claim=email, hd;groups=example.org=staff").groupsClaims())
                .containsExactly("email", "hd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"access-token-claim=sub | which identity tokens have too",
            "cli.redirect-uri=http://example.org/callback | cli.redirect-uri is http://example.org/callback",
            "cli.redirect-uri=http://localhost:70000 | cli.redirect-uri is http://localhost:70000",
            "opaque-access-tokens=true;cli.scope=email | cli.scope is [email]",
            "userinfo-uri=https://sso.example.org/userinfo | only used for opaque access tokens",
            "opaque-access-tokens=true;userinfo-uri=http://sso.example.org | userinfo-uri is http://sso.example.org",
            "opaque-access-tokens=true;groups-claim=email,hd | every domain would get in"})
    void rejectsUnsafeAndIneffectiveSettings(String settings, String reason) {
        assertThatThrownBy(() -> bind(settings)).rootCause().isInstanceOf(StartRefusedException.class)
                .hasMessageContaining(reason);
    }
}
