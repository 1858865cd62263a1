package dev.roster.console.provider;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.roster.console.provider.ProviderException.Away;
import dev.roster.console.provider.ProviderException.Refused;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** An identity provider, by OpenID Connect. Every method but the constructor may wait for it some seconds. May be used by any thread. */
public final class IdentityProvider {
    private static final int CONNECT_MILLIS = 2000;
    private static final int READ_MILLIS = 5000;
    private static final int MAX_BYTES = 1024 * 1024;

    /** How long what the provider says of itself is believed. */
    private static final Duration FRESH = Duration.ofMinutes(10);

    /** How long after a failure it is not asked again; whoever presses the button may be a stranger. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Of an access token whose end the provider does not tell. */
    private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);

    private static final List<ErrorObject> SCOPE_ERRORS = List.of(OAuth2Error.INVALID_SCOPE,
            OAuth2Error.INVALID_REQUEST);
    private static final List<String> SCOPE_CLAIMS = List.of("scope", "scp");

    private final URI issuer;
    private final ClientID client;
    private final @Nullable ClientSecret secret;
    private final Scope scope;
    private final Map<String, List<String>> parameters;
    private final boolean opaque;
    private final @Nullable SSLSocketFactory tls;
    private final InstantSource clock;
    private @Nullable OIDCProviderMetadata known;
    private @Nullable Away failure;
    private Instant looked = Instant.EPOCH;

    /**
     * Makes it; nothing is asked yet.
     *
     * @param tls whom to trust, null for whom the JDK trusts
     */
    public IdentityProvider(ProviderProperties properties, @Nullable SSLSocketFactory tls, InstantSource clock) {
        this.issuer = Objects.requireNonNull(properties.issuer());
        this.client = new ClientID(Objects.requireNonNull(properties.clientId()));
        this.secret = properties.clientSecret();
        this.scope = new Scope(properties.scope().toArray(String[]::new));
        this.parameters = properties.parametersByName();
        this.opaque = properties.opaqueAccessTokens();
        this.tls = tls;
        this.clock = clock;
    }

    /**
     * What one attempt to sign in is known by. Nobody can guess any of it.
     *
     * @param state comes back with the answer
     * @param nonce comes back in the identity token
     * @param verifier shows that whoever has the code is who has asked for it
     */
    public record Attempt(String state, String nonce, String verifier) {

        /** Returns a new one. */
        public static Attempt random() {
            return new Attempt(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }

        @Override
        public String toString() {
            return "Attempt[***]";
        }
    }

    /**
     * Returns the address where somebody signs in.
     *
     * @param back where they come back to
     */
    public URI signIn(Attempt attempt, URI back) {
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(ResponseType.CODE, scope, client,
                back)
                .endpointURI(metadata().getAuthorizationEndpointURI()).state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256);
        parameters.forEach((name, values) -> request.customParameter(name, values.toArray(String[]::new)));
        return request.build().toURI();
    }

    /** Returns what the provider gives for the code with which somebody has come back. */
    public ProviderTokens finish(String code, Attempt attempt, URI back) {
        OIDCTokens issued = issued(ask(
                new AuthorizationCodeGrant(new AuthorizationCode(code), back, new CodeVerifier(attempt.verifier())),
                null), code);
        JWT identity = issued.getIDToken();
        if (identity == null) {
            throw new Refused(issuer + " has sent no identity token", null);
        }
        check(identity, attempt);
        return tokens(issued, null, identity.serialize());
    }

    /** Returns the tokens that come after others. */
    public ProviderTokens refresh(ProviderTokens present) {
        if (present.refresh() == null) {
            throw new Refused(issuer + " has given nothing that a session can be continued with", null);
        }
        // Entra ID needs the scope. Others reject it if they have granted less, or take none at all.
        RefreshTokenGrant grant = new RefreshTokenGrant(new RefreshToken(present.refresh()));
        TokenResponse answer = ask(grant, scope);
        if (!answer.indicatesSuccess() && SCOPE_ERRORS.contains(answer.toErrorResponse().getErrorObject())) {
            TokenResponse unscoped = ask(grant, null);
            answer = unscoped.indicatesSuccess() ? unscoped : answer;
        }
        OIDCTokens issued = issued(answer, present.refresh());
        Instant now = clock.instant();
        if (opaque && issued.getIDToken() == null && now.isBefore(present.end())) {
            // A new ID token is optional (OpenID Connect Core, 12.2), and the present one vouches only for its own access token.
            RefreshToken rotated = issued.getRefreshToken();
            return new ProviderTokens(present.access(), now, present.end(),
                    rotated == null ? present.refresh() : rotated.getValue(), present.identity(), present.paired());
        }
        return tokens(issued, present.refresh(), signOutHint(issued).orElse(present.identity()));
    }

    /** Spring Authorization Server accepts only its newest identity token. One without a session is no better hint. */
    private static Optional<String> signOutHint(OIDCTokens issued) {
        try {
            JWTClaimsSet claims = issued.getIDToken() == null ? null : issued.getIDToken().getJWTClaimsSet();
            return claims == null || claims.getClaim("sid") == null
                    ? Optional.empty()
                    : Optional.of(issued.getIDTokenString());
        } catch (java.text.ParseException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the address where somebody is signed out at the provider, empty if it has none.
     *
     * @param back where they come back to
     */
    public Optional<URI> signOut(ProviderTokens tokens, URI back) {
        URI end = metadata().getEndSessionEndpointURI();
        if (end == null) {
            return Optional.empty();
        }
        try {
            JWT identity = JWTParser.parse(tokens.identity());
            // Some providers issue one token as both. With a scope it may work on the API, so it stays out of the URL.
            boolean secret = !Collections.disjoint(identity.getJWTClaimsSet().getClaims().keySet(), SCOPE_CLAIMS);
            return Optional
                    .of(new LogoutRequest(end, secret ? null : identity, null, client, back, null, null).toURI());
        } catch (java.text.ParseException e) {
            throw new IllegalStateException("it was parsed when it was given", e);
        }
    }

    private ProviderTokens tokens(OIDCTokens issued, @Nullable String before, String identity) {
        Instant now = clock.instant();
        long seconds = issued.getAccessToken().getLifetime();
        Duration lifetime = seconds > 0 ? Duration.ofSeconds(seconds) : DEFAULT_LIFETIME;
        RefreshToken refresh = issued.getRefreshToken();
        return new ProviderTokens(issued.getAccessToken().getValue(), now,
                now.plus(opaque ? Collections.min(List.of(lifetime, pairLifetime(issued))) : lifetime),
                refresh == null ? before : refresh.getValue(), identity, opaque ? issued.getIDTokenString() : null);
    }

    /** Returns how long the identity token vouches for the access token. The server checks signature and hash. */
    private Duration pairLifetime(OIDCTokens issued) {
        try {
            JWTClaimsSet claims = issued.getIDToken() == null ? null : issued.getIDToken().getJWTClaimsSet();
            if (claims == null || claims.getClaim("at_hash") == null || claims.getIssueTime() == null
                    || claims.getExpirationTime() == null) {
                throw new Refused(issuer + " has sent no identity token with at_hash, iat and exp, which"
                        + " roster.console.oidc.opaque-access-tokens needs", null);
            }
            return Duration.between(claims.getIssueTime().toInstant(), claims.getExpirationTime().toInstant());
        } catch (java.text.ParseException e) {
            throw new Refused("the identity token of " + issuer + " is malformed", e);
        }
    }

    private void check(JWT identity, Attempt attempt) {
        try {
            if (!(identity.getHeader().getAlgorithm() instanceof JWSAlgorithm algorithm)
                    || !JWSAlgorithm.Family.SIGNATURE.contains(algorithm)) {
                throw new BadJOSEException("the identity token is not signed with a key of the provider");
            }
            URI keys = metadata().getJWKSetURI();
            new IDTokenValidator(new Issuer(issuer), client, algorithm, keys.toURL(),
                    new DefaultResourceRetriever(CONNECT_MILLIS, READ_MILLIS, MAX_BYTES, true, tls))
                    .validate(identity, new Nonce(attempt.nonce()));
        } catch (BadJOSEException e) {
            throw new Refused("the identity token of " + issuer + " is not accepted: " + e.getMessage(), e);
        } catch (JOSEException | IOException e) {
            throw new Away("the keys of " + issuer + " cannot be fetched: " + e.getMessage(), e);
        }
    }

    private TokenResponse ask(AuthorizationGrant grant, @Nullable Scope wanted) {
        URI endpoint = metadata().getTokenEndpointURI();
        TokenRequest.Builder request = secret == null
                ? new TokenRequest.Builder(endpoint, client, grant)
                : new TokenRequest.Builder(endpoint, new ClientSecretBasic(client, new Secret(secret.value())), grant);
        try {
            HTTPResponse response = send(request.scope(wanted).build().toHTTPRequest());
            if (response.getStatusCode() >= 500 || response.getStatusCode() == 429) {
                throw new IOException("status " + response.getStatusCode());
            }
            TokenResponse answer = OIDCTokenResponseParser.parse(response);
            if (!answer.indicatesSuccess()
                    && isOutage(answer.toErrorResponse().getErrorObject(), response.getStatusCode())) {
                throw new IOException("status " + response.getStatusCode());
            }
            return answer;
        } catch (IOException | ParseException e) {
            throw new Away(endpoint + " does not answer as a provider does: " + e.getMessage(), e);
        }
    }

    /** A proxy in front of a provider that is down may respond with any status, but has no error code of OAuth. */
    private static boolean isOutage(ErrorObject error, int status) {
        return error.getCode() == null
                ? status != 400 && status != 401
                : error.equals(OAuth2Error.TEMPORARILY_UNAVAILABLE) || error.equals(OAuth2Error.SERVER_ERROR);
    }

    /** @param sent the secret of the grant, which some providers repeat in their error */
    private OIDCTokens issued(TokenResponse answer, String sent) {
        if (!answer.indicatesSuccess()) {
            ErrorObject error = answer.toErrorResponse().getErrorObject();
            throw new Refused(issuer + " gives no tokens: " + error
                    + (error.getDescription() == null ? "" : " (" + error.getDescription().replace(sent, "***") + ")"),
                    null);
        }
        return ((OIDCTokenResponse) answer.toSuccessResponse()).getOIDCTokens();
    }

    /** What the provider says of itself. One thread asks, the others wait for it. */
    private synchronized OIDCProviderMetadata metadata() {
        Instant now = clock.instant();
        if (known != null && now.isBefore(looked.plus(FRESH))) {
            return known;
        }
        if (failure != null && now.isBefore(looked.plus(PAUSE))) {
            throw new Away(String.valueOf(failure.getMessage()), failure);
        }
        looked = now;
        try {
            URI address = OIDCProviderMetadata.resolveURL(new Issuer(issuer)).toURI();
            HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, address));
            response.ensureStatusCode(200);
            known = checked(OIDCProviderMetadata.parse(response.getBody()));
            failure = null;
            return known;
        } catch (IOException | GeneralException | URISyntaxException e) {
            Away away = new Away(issuer + " does not describe itself: " + e.getMessage(), e);
            if (known == null) {
                failure = away;
                throw away;
            }
            return known;
        }
    }

    private OIDCProviderMetadata checked(OIDCProviderMetadata found) throws ParseException {
        if (!found.getIssuer().getValue().equals(issuer.toString())) {
            throw new ParseException("it calls itself " + found.getIssuer());
        }
        for (URI address : new URI[]{found.getAuthorizationEndpointURI(), found.getTokenEndpointURI(),
                found.getJWKSetURI()}) {
            if (address == null || !ProviderProperties.isSafe(address)) {
                throw new ParseException(
                        "it names the address " + address + ", expected one that begins with https://");
            }
        }
        return found;
    }

    private HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(CONNECT_MILLIS);
        request.setReadTimeout(READ_MILLIS);
        request.setFollowRedirects(false);
        if (tls != null) {
            request.setSSLSocketFactory(tls);
        }
        return request.send();
    }
}
