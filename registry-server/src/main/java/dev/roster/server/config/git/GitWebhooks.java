package dev.roster.server.config.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Takes the calls by which hosts of repositories tell of pushes. A call only asks for a fetch, and nothing that it says is believed: one
 * that is lost, repeated or late does no harm. May be used by any thread; waits for the store.
 */
public final class GitWebhooks {
    private static final String HMAC = "HmacSHA256";

    private final Store store;
    private final SecretVault vault;
    private final GitMetrics metrics;

    /** Makes it, with the vault that decrypts the secrets of webhooks. */
    public GitWebhooks(Store store, SecretVault vault, GitMetrics metrics) {
        this.store = store;
        this.vault = vault;
        this.metrics = metrics;
    }

    /**
     * Tells whether a call proves that it knows the secret.
     *
     * @param signature HMAC-SHA256 of the body in hexadecimal, null if there is none
     * @param token the secret itself, null if there is none
     * @return false alike for a wrong proof and for a namespace without a webhook
     */
    public boolean verify(NamespaceName namespace, byte[] body, @Nullable String signature, @Nullable String token) {
        boolean isProven = GitSource.find(store.view(), namespace).filter(GitSource::hasWebhook)
                .map(source -> GitCredentials.open(vault, namespace, source).webhookSecret())
                .filter(secret -> isEqual(token, secret) || isEqual(signature, sign(secret, body))).isPresent();
        metrics.countWebhook(isProven ? "taken" : "refused");
        return isProven;
    }

    /** Has the leader fetch, for a call that was {@linkplain #verify verified}. */
    public void requestFetch(NamespaceName namespace) {
        Outcome.await(store.commit(Txn.when(List.of(Compare.exists(GitMark.of(namespace))), Fetch.request(namespace))));
    }

    private static boolean isEqual(@Nullable String given, String expected) {
        return given != null && MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private static String sign(String secret, byte[] body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }
}
