package dev.roster.server.trust;

import dev.roster.server.argument.Secret;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.settings.RosterProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the source of the master key: a configured file or property; else a generated file, for a standalone member;
 * else the cluster's join token.
 */
public final class MasterKeys {
    private static final Logger log = LoggerFactory.getLogger(MasterKeys.class);

    private static final String FAMILY = "roster-master-";
    private static final String PREFIX = FAMILY + "1.";

    /** In the data directory of a standalone member. */
    public static final String FILE = "master-key";

    private static final byte[] SALT = "roster".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] INFO = "secrets master key, AES-256, 1".getBytes(StandardCharsets.US_ASCII);

    private MasterKeys() {}

    /**
     * Returns what wraps data keys on this member.
     *
     * @throws StartRefusedException if what is configured can't be used
     */
    public static KeyWrapping of(RosterProperties properties, Path dataDirectory, SecureRandom random) {
        RosterProperties.Secrets secrets = properties.secrets();
        Path file = secrets.masterKeyFile();
        Secret given = secrets.masterKey();
        if (file != null && given != null) {
            throw new StartRefusedException(
                    "Both roster.secrets.master-key-file and roster.secrets.master-key are set.",
                    "Keep one of them, the same on all members.");
        }
        List<MasterKey> own = madeAlone(properties, dataDirectory);
        if (file != null) {
            MasterKeyFile keys = MasterKeyFile.given(file);
            return new LocalKeyWrapping(() -> Stream.concat(keys.keys().stream(), own.stream()).toList(), () -> {},
                    random);
        }
        if (given != null) {
            List<MasterKey> keys = Stream.concat(read(given).stream(), own.stream()).toList();
            return new LocalKeyWrapping(() -> keys, () -> {}, random);
        }
        if (properties.cluster().isStandalone() || waitsForOthers(properties.cluster())) {
            MasterKeyFile keys = MasterKeyFile.generated(dataDirectory.resolve(FILE), random);
            return new LocalKeyWrapping(keys::keys, keys::renew, random);
        }
        List<JoinToken> tokens = MemberTrust.tokens(properties.cluster());
        if (!tokens.isEmpty()) {
            List<MasterKey> keys = new ArrayList<>(tokens.stream().map(MasterKeys::derived).toList());
            Path before = dataDirectory.resolve(FILE);
            if (Files.exists(before)) {
                // Left from when this member was standalone: data keys from then still have to be rewrapped.
                keys.addAll(MasterKeyFile.given(before).keys());
            }
            return new LocalKeyWrapping(() -> keys, () -> {}, random);
        }
        return KeyWrapping.unavailable("the members of this cluster have no master key in common: make one with"
                + " 'bin/roster master-key', copy it to all members and name it in roster.secrets.master-key-file");
    }

    /**
     * Makes the generated key file owner-only again. Kubernetes lets the group write all files of a volume when the
     * pod's {@code fsGroup} changes. Call it only while holding the data directory.
     */
    public static void restrictGenerated(Path dataDirectory) {
        Path file = dataDirectory.resolve(FILE);
        try {
            MasterKeyFile.restrict(file);
        } catch (IOException e) {
            // Everything but secrets works without it.
            log.warn("The master key in {} cannot be made owner-only: {}", file, e.toString());
        }
    }

    /** Returns whether a member is the only one so far, and has no join token to derive a key from. */
    private static boolean waitsForOthers(RosterProperties.Cluster cluster) {
        return cluster.joinsByItself() && cluster.members().size() == 1 && MemberTrust.tokens(cluster).isEmpty();
    }

    /**
     * Returns the keys that an auto-joining member generated while it was alone. Members that join later cannot know
     * them, and no admin is there to distribute them.
     */
    public static List<MasterKey> madeAlone(RosterProperties properties, Path dataDirectory) {
        Path file = dataDirectory.resolve(FILE);
        if (!properties.cluster().joinsByItself() || !Files.exists(file)) {
            return List.of();
        }
        try {
            return MasterKeyFile.given(file).keys();
        } catch (StartRefusedException e) {
            // Everything but secrets works without it, as it did when the member was alone.
            log.warn("Secrets that this member has protected on its own cannot be read. {}", e.getMessage());
            return List.of();
        }
    }

    private static List<MasterKey> read(Secret given) {
        try {
            List<MasterKey> keys = new ArrayList<>();
            for (String text : given.value().split(",", -1)) {
                keys.add(valueOf(text.strip()));
            }
            return List.copyOf(keys);
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("The master key in roster.secrets.master-key " + e.getMessage() + ".",
                    "Give it as 'bin/roster master-key' wrote it, or name its file: roster.secrets.master-key-file.");
        }
    }

    /** Generates a master key, as text. */
    public static String random(SecureRandom random) {
        byte[] secret = new byte[CheckedSecret.SECRET_BYTES];
        random.nextBytes(secret);
        String text = CheckedSecret.encode(PREFIX, secret);
        Arrays.fill(secret, (byte) 0);
        return text;
    }

    /**
     * Parses a master key, or derives one from a join token.
     *
     * @throws IllegalArgumentException with a message that continues "the master key"
     */
    public static MasterKey valueOf(String text) {
        return JoinToken.isMeantBy(text)
                ? derived(JoinToken.valueOf(text))
                : new MasterKey(CheckedSecret.decode(FAMILY, PREFIX, text));
    }

    /** Derives the key from a join token (HKDF-SHA256, RFC 5869). The derivation must never change. */
    static MasterKey derived(JoinToken token) {
        try {
            return new MasterKey(KDF.getInstance("HKDF-SHA256").deriveData(HKDFParameterSpec.ofExtract()
                    .addIKM(token.secret()).addSalt(SALT).thenExpand(INFO, CheckedSecret.SECRET_BYTES)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK of this version has HKDF-SHA256", e);
        }
    }
}
