package dev.roster.server.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.OAuth2AuthorizationServerConfiguration;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.authorization.authentication.OAuth2ClientAuthenticationToken;
import org.springframework.security.oauth2.server.authorization.client.InMemoryRegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.settings.ClientSettings;
import org.springframework.security.oauth2.server.authorization.settings.OAuth2TokenFormat;
import org.springframework.security.oauth2.server.authorization.settings.TokenSettings;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/**
 * An identity provider of its own process's making: Spring Authorization Server on a port of this machine. It knows {@code eve}, who is in the
 * group {@code platform}, and the client {@code roster}.
 *
 * <p>The command line has two clients, whose refresh tokens rotate. {@code desktop} has a secret and opaque access tokens, as at Google.
 * {@code roster-cli} is public. Spring gives such a client no refresh tokens or device codes, so a secret is added to its requests here.
 */
public final class TestProvider implements AutoCloseable {

    /** The password of {@code eve}, and the secret of the client. */
    public static final String PASSWORD = "correct horse battery";

    private static final String PUBLIC_CLIENT = "roster-cli";
    private static final String DESKTOP_CLIENT = "desktop";

    /** Its users, who all have the same password, and their groups. Entra ID sends up to 200 group ids. */
    private static final Map<String, List<String>> GROUPS = Map.of("eve", List.of("platform"), "nogroup", List.of(),
            "leaver", List.of("platform"), "lead", List.of("leads"), "owner", List.of("checkout"), "oncall",
            List.of("pager"),
            "many", Stream.concat(Stream.of("platform"), Stream.generate(() -> UUID.randomUUID().toString()).limit(200))
                    .toList());

    private final Keys keys = new Keys();
    private final String redirect;
    private final Duration lifetime;
    private @Nullable ConfigurableApplicationContext context;
    private int port;

    private TestProvider(String redirect, Duration lifetime) {
        this.redirect = redirect;
        this.lifetime = lifetime;
    }

    /** The keys that it signs with now. */
    static final class Keys {
        private volatile RSAKey present = make();

        RSAKey present() {
            return present;
        }

        private static RSAKey make() {
            try {
                return new RSAKeyGenerator(2048).keyUse(KeyUse.SIGNATURE).keyID(UUID.randomUUID().toString())
                        .generate();
            } catch (JOSEException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Starts one where nobody signs in. */
    static TestProvider begin() {
        return begin("http://127.0.0.1:1/done", Duration.ofMinutes(5));
    }

    /**
     * Starts one.
     *
     * @param redirect where people are sent after they have signed in
     * @param lifetime of the tokens that they get
     */
    static TestProvider begin(String redirect, Duration lifetime) {
        TestProvider provider = new TestProvider(redirect, lifetime);
        provider.start();
        return provider;
    }

    /** Starts it, on the port that it had before. */
    public void start() {
        context = new SpringApplicationBuilder(Application.class).initializers(made -> {
            made.getBeanFactory().registerSingleton("keys", keys);
            made.getBeanFactory().registerSingleton("redirect", redirect);
            made.getBeanFactory().registerSingleton("lifetime", lifetime);
        }).properties("server.port=" + port, "server.address=127.0.0.1", "spring.main.banner-mode=off",
                "server.servlet.session.cookie.name=PROVIDER").run();
        port = Objects.requireNonNull(((WebServerApplicationContext) context).getWebServer()).getPort();
    }

    /** Stops it: nobody listens on its port any more. */
    public void stop() {
        if (context != null) {
            context.close();
            context = null;
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Returns what it calls itself. */
    public String issuer() {
        return "http://127.0.0.1:" + port;
    }

    /** Sets the lifetime of the next access tokens of {@code roster-cli}. */
    void issueToCommandLineFor(Duration time) {
        Objects.requireNonNull(context).getBean(RegisteredClientRepository.class)
                .save(commandLine(PUBLIC_CLIENT, time));
    }

    private static RegisteredClient commandLine(String id, Duration lifetime) {
        return RegisteredClient.withId(id).clientId(id).clientSecret("{noop}" + id + "-secret")
                .clientAuthenticationMethod(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                .authorizationGrantType(AuthorizationGrantType.DEVICE_CODE)
                .authorizationGrantType(AuthorizationGrantType.REFRESH_TOKEN).redirectUri("http://127.0.0.1/callback")
                .scope("openid").scope("profile").clientSettings(ClientSettings.builder().requireProofKey(true).build())
                .tokenSettings(TokenSettings.builder().accessTokenTimeToLive(lifetime).reuseRefreshTokens(false)
                        .accessTokenFormat(id.equals(PUBLIC_CLIENT)
                                ? OAuth2TokenFormat.SELF_CONTAINED
                                : OAuth2TokenFormat.REFERENCE)
                        .build())
                .build();
    }

    private static @Nullable OAuth2ClientAuthenticationToken publicClient(Map<String, String[]> parameters) {
        Map<String, Object> fields = new HashMap<>();
        parameters.forEach((name, values) -> fields.put(name, values[0]));
        return PUBLIC_CLIENT.equals(fields.get("client_id")) && !fields.containsKey("client_secret")
                ? new OAuth2ClientAuthenticationToken(PUBLIC_CLIENT, ClientAuthenticationMethod.CLIENT_SECRET_POST,
                        PUBLIC_CLIENT + "-secret", fields)
                : null;
    }

    private static void bindOpaqueAccessToken(JwtEncodingContext identity) {
        String access = identity.getAuthorization().getAccessToken().getToken().getTokenValue();
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(access.getBytes(StandardCharsets.US_ASCII));
            identity.getClaims().claim("at_hash", Base64URL.encode(Arrays.copyOf(hash, 16)).toString());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Replaces its key by another one. */
    public void rotate() {
        keys.present = Keys.make();
    }

    /** Returns a key that it signs with. */
    RSAKey key() {
        return keys.present;
    }

    /** Returns the claims of an access token of {@code eve} for Roster that is valid for some time. */
    public JWTClaimsSet.Builder claims(Instant now, Duration time) {
        return new JWTClaimsSet.Builder().issuer(issuer()).subject("1234").audience("roster")
                .claim("scope", "openid")
                .claim("preferred_username", "eve").claim("groups", List.of("platform", "Not a group"))
                .issueTime(Date.from(now)).expirationTime(Date.from(now.plus(time)));
    }

    /** Signs claims with the present key. */
    public String sign(JWTClaimsSet claims) {
        return sign(claims, keys.present);
    }

    static String sign(JWTClaimsSet claims, RSAKey key) {
        try {
            SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                    claims);
            token.sign(new RSASSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a token of {@code eve} that is valid for some time, with changes to its claims. */
    public String token(Instant now, Duration time, UnaryOperator<JWTClaimsSet.Builder> changes) {
        return sign(changes.apply(claims(now, time)).build());
    }

    /** Returns a token of {@code eve} that is valid for some time from now. */
    public String token(Duration time) {
        return token(Instant.now(), time, UnaryOperator.identity());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Bean
        SecurityFilterChain chain(HttpSecurity http) {
            return http.oauth2AuthorizationServer(server -> server.oidc(Customizer.withDefaults())
                    .deviceAuthorizationEndpoint(Customizer.withDefaults())
                    .deviceVerificationEndpoint(Customizer.withDefaults())
                    .clientAuthentication(clients -> clients
                            .authenticationConverter(request -> publicClient(request.getParameterMap()))))
                    .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                    .formLogin(Customizer.withDefaults()).build();
        }

        @Bean
        UserDetailsService people() {
            return new InMemoryUserDetailsManager(
                    GROUPS.keySet().stream().map(
                            name -> User.withUsername(name).password("{noop}" + PASSWORD).authorities("user").build())
                            .toList());
        }

        @Bean
        RegisteredClientRepository clients(String redirect, Duration lifetime) {
            return new InMemoryRegisteredClientRepository(RegisteredClient.withId("1").clientId("roster")
                    .clientSecret("{noop}" + PASSWORD)
                    .clientAuthenticationMethod(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                    .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                    .authorizationGrantType(AuthorizationGrantType.REFRESH_TOKEN).redirectUri(redirect)
                    .postLogoutRedirectUri(redirect.replaceFirst("/console/.*", "/console/sign-in?left"))
                    .scope("openid")
                    .scope("profile")
                    .tokenSettings(TokenSettings.builder().accessTokenTimeToLive(lifetime).build())
                    .build(), commandLine(PUBLIC_CLIENT, lifetime), commandLine(DESKTOP_CLIENT, lifetime));
        }

        @Bean
        JWKSource<SecurityContext> published(Keys keys) {
            return (selector, _) -> selector.select(new JWKSet(keys.present));
        }

        @Bean
        JwtDecoder decoder(JWKSource<SecurityContext> published) {
            return OAuth2AuthorizationServerConfiguration.jwtDecoder(published);
        }

        @Bean
        OAuth2TokenCustomizer<JwtEncodingContext> claims() {
            return token -> {
                token.getClaims().claim("preferred_username", token.getPrincipal().getName()).claim("groups",
                        GROUPS.get(token.getPrincipal().getName()));
                if (token.getRegisteredClient().getClientId().equals(DESKTOP_CLIENT)) {
                    bindOpaqueAccessToken(token);
                }
            };
        }

        @Bean
        AuthorizationServerSettings settings() {
            return AuthorizationServerSettings.builder().build();
        }
    }
}
