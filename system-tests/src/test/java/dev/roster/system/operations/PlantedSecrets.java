package dev.roster.system.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Creates a distinct secret for each purpose, and searches files for all of them: plain, URL-encoded and in Base64. */
public final class PlantedSecrets {
    private final Path folder;
    private final Map<String, String> byPurpose = new LinkedHashMap<>();

    /** The folder takes the files that hold secrets. */
    public PlantedSecrets(Path folder) {
        this.folder = folder;
    }

    /** Returns letters and digits, which are valid in a URL. */
    String text(String purpose) {
        return plant(purpose, "hush" + HexFormat.of().formatHex(sha256(purpose.getBytes(US_ASCII)), 0, 10));
    }

    /** Returns a password that URL encoding changes. */
    public String password(String purpose) {
        return plant(purpose, "p+/" + text(purpose) + "&=");
    }

    /** Returns a well-formed API token that no server has issued. */
    String token(String purpose) {
        return "rst_" + plant(purpose, Base64.getUrlEncoder().withoutPadding()
                .encodeToString(sha256(purpose.getBytes(US_ASCII))));
    }

    String signingSecret(String purpose) {
        return "whsec_" + plant(purpose, Base64.getEncoder().encodeToString(sha256(purpose.getBytes(US_ASCII))));
    }

    /** Returns a valid join token or master key, as the prefix says. */
    public String key(String purpose, String prefix) {
        byte[] secret = sha256(purpose.getBytes(US_ASCII));
        byte[] bytes = Arrays.copyOf(secret, 36);
        System.arraycopy(sha256((prefix + new String(secret, ISO_8859_1)).getBytes(ISO_8859_1)), 0, bytes, 32, 4);
        return prefix + plant(purpose, Base64.getUrlEncoder().encodeToString(bytes));
    }

    /** Adds a secret to those that are searched for, and returns it. */
    public String plant(String purpose, String secret) {
        byPurpose.put(purpose, secret);
        return secret;
    }

    /** Returns a new file that only its owner may read. */
    Path file(String content) {
        try {
            return Files.writeString(Files.createTempFile(folder, "secret", ""), content + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a line for each secret in each file below a folder. */
    public List<String> findIn(Path logs) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(logs)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                // The preallocated files of a data directory are mostly zeros.
                List<String> lines = Files.readAllLines(file, ISO_8859_1).stream().map(String::trim).toList();
                byPurpose.forEach((purpose, secret) -> {
                    List<String> forms = forms(secret);
                    lines.stream().filter(line -> forms.stream().anyMatch(line::contains)).findFirst()
                            .ifPresent(
                                    line -> found.add(purpose + " in " + logs.relativize(file) + ": " + line + "\n"));
                });
            }
        }
        return found;
    }

    private static List<String> forms(String secret) {
        List<String> forms = new ArrayList<>(
                List.of(secret, secret.toLowerCase(Locale.ROOT), URLEncoder.encode(secret, US_ASCII)));
        // Within a longer text, such as user:password, Base64 has three alignments.
        for (int skipped = 0; skipped < 3; skipped++) {
            byte[] groups = secret.substring(skipped, secret.length() - (secret.length() - skipped) % 3)
                    .getBytes(US_ASCII);
            forms.add(Base64.getEncoder().encodeToString(groups));
            forms.add(Base64.getUrlEncoder().encodeToString(groups));
        }
        return forms;
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
