package dev.roster.server.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** A row of {@code token-shapes.txt}: a token as a real provider issues it, and the status that it gets from the API. */
record TokenShape(int status, String name, String type, String claims) {

    static List<TokenShape> all() throws IOException {
        try (InputStream table = Objects.requireNonNull(TokenShape.class.getResourceAsStream("token-shapes.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.startsWith("#")).map(line -> line.split(" *\\| *", -1))
                    .map(row -> new TokenShape(Integer.parseInt(row[0]), row[1], row[2], row[3])).toList();
        }
    }

    String signedBy(TestProvider provider) throws JOSEException, ParseException {
        JWTClaimsSet.Builder all = provider.claims(Instant.now(), Duration.ofHours(1)).claim("scope", null);
        JSONObjectUtils.parse(claims).forEach(all::claim);
        SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(provider.key().getKeyID())
                .type(type.isEmpty() ? null : new JOSEObjectType(type)).build(), all.build());
        token.sign(new RSASSASigner(provider.key()));
        return token.serialize();
    }

    @Override
    public String toString() {
        return name;
    }
}
