package dev.roster.server.secretstore;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A symmetric key in AWS KMS. Its id, {@code aws-kms:KEY-ID}, has neither alias nor region: an alias can move, and a
 * backup may be restored in a region with a replica of the key.
 *
 * @param name a key id, an ARN or an alias
 */
record AwsKms(AwsSession session, String name) implements KeyService {
    private static final String PREFIX = "aws-kms:";
    private static final String CONTEXT = "roster:data-key";

    @Override
    public boolean owns(String masterKey) {
        return masterKey.startsWith(PREFIX);
    }

    /** Encrypting resolves an alias without a further permission. */
    @Override
    public String current() {
        return encrypt("AA==", "AA==").masterKey();
    }

    @Override
    public Ciphertext encrypt(String key, String context) {
        JsonNode result = session.call("TrentService.Encrypt", name,
                Map.of("KeyId", name, "Plaintext", key, "EncryptionContext", Map.of(CONTEXT, context)));
        String arn = http().text(result, "KeyId");
        return new Ciphertext(PREFIX + arn.substring(arn.lastIndexOf('/') + 1), http().text(result, "CiphertextBlob"));
    }

    /** The ciphertext names its key. */
    @Override
    public String decrypt(Ciphertext ciphertext, String context) {
        return http().text(session.call("TrentService.Decrypt", ciphertext.masterKey(),
                Map.of("CiphertextBlob", ciphertext.text(), "EncryptionContext", Map.of(CONTEXT, context))),
                "Plaintext");
    }

    @Override
    public StoreHttp http() {
        return session.http();
    }
}
