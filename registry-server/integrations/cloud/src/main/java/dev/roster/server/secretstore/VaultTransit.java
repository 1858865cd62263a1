package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreFailure.Cause;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A key in Vault's Transit engine. Each version is a master key of its own, {@code transit:NAME:vN}, so that a rotation
 * in Vault can be followed by a rewrap. The context goes into {@code associated_data}: Transit ignores its parameter
 * {@code context} for keys that are not derived.
 */
record VaultTransit(VaultSession session, String mount, String name) implements KeyService {
    private static final Pattern ID = Pattern.compile("transit:[\\w.-]+:v\\d+");

    @Override
    public boolean owns(String masterKey) {
        return ID.matcher(masterKey).matches();
    }

    @Override
    public String current() {
        return id(latestVersion());
    }

    private String id(int version) {
        return "transit:" + name + ":v" + version;
    }

    private int latestVersion() {
        JsonNode key = session.call(mount + "/keys/" + name, null);
        int version = key.path("latest_version").asInt(0);
        if (version < 1 || key.path("derived").asBoolean(false)
                || !key.path("type").asString("").matches(".*-(gcm96|poly1305)")) {
            throw http().failure(Cause.INVALID,
                    "has an unsuitable key " + name + "; create one of the type aes256-gcm96 that is not derived");
        }
        return version;
    }

    /** Reads the key first, because encrypting with a misspelled name would create it. */
    @Override
    public Ciphertext encrypt(String key, String context) {
        int version = latestVersion();
        return new Ciphertext(id(version), http().text(session.call(mount + "/encrypt/" + name,
                Map.of("plaintext", key, "associated_data", context, "key_version", String.valueOf(version))),
                "ciphertext"));
    }

    /** Uses the name in the id, so that the setting can change to another key. */
    @Override
    public String decrypt(Ciphertext ciphertext, String context) {
        return http().text(session.call(mount + "/decrypt/" + ciphertext.masterKey().split(":", 3)[1],
                Map.of("ciphertext", ciphertext.text(), "associated_data", context)), "plaintext");
    }

    @Override
    public void keepSignedIn() {
        session.keepSignedIn();
    }

    @Override
    public StoreHttp http() {
        return session.http();
    }
}
