package dev.roster.cli.config;

import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigImportItem;
import dev.roster.api.config.ConfigImportItem.Outcome;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.SecretKey;
import dev.roster.api.config.SecretKeys;
import dev.roster.cli.connection.NamespaceApi;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a Roster export that a server up to 0.2.0 cannot take. Such a server rejects the whole import without naming
 * them, and it gets a newer server's export when an upgrade is rolled back.
 */
final class RejectedEntries {
    /** The first eight bytes of an encrypted secret are the id of its data key. */
    private static final Pattern SECRET = Pattern.compile("\\{cipher}rs1\\.([A-Za-z0-9_-]{12})");
    private static final int KEY_BYTES = 8;

    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final Map<String, ConfigImportItem> rejected = new HashMap<>();
    private @Nullable List<String> dataKeys;

    private RejectedEntries() {}

    /** @param planned the server's preview of the archive, which it has thus found to be within its limits */
    static RejectedEntries find(NamespaceApi api, byte[] archive, ConfigImportReport planned) throws IOException {
        RejectedEntries found = new RejectedEntries();
        if (planned.source() != ConfigImportReport.Source.ROSTER || planned.outerFolder() != null) {
            return found;
        }
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive), StandardCharsets.UTF_8)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                found.files.put(entry.getName(), zip.readAllBytes());
            }
        }
        for (ConfigImportItem item : planned.items()) {
            byte[] content = found.files.get(item.entry());
            if (content != null && (item.outcome() == Outcome.CREATED || item.outcome() == Outcome.CHANGED)) {
                String text = new String(content, StandardCharsets.UTF_8);
                found.unknownKey(api, item, text).or(() -> failedCheck(api, item, text))
                        .ifPresent(malformed -> found.rejected.put(item.entry(), malformed));
            }
        }
        return found;
    }

    private Optional<ConfigImportItem> unknownKey(NamespaceApi api, ConfigImportItem item, String text) {
        return SECRET.matcher(text).results()
                .filter(secret -> !dataKeys(api)
                        .contains(
                                HexFormat.of().formatHex(Base64.getUrlDecoder().decode(secret.group(1)), 0, KEY_BYTES)))
                .findFirst()
                .map(secret -> malformed(item, (int) text.substring(0, secret.end()).lines().count(),
                        "found a secret whose data key the namespace does not have", "{secret} and its value"));
    }

    private List<String> dataKeys(NamespaceApi api) {
        if (dataKeys == null) {
            dataKeys = api.ask(api.get("/secret-keys"), SecretKeys.class).keys().stream().map(SecretKey::id).toList();
        }
        return dataKeys;
    }

    private static Optional<ConfigImportItem> failedCheck(NamespaceApi api, ConfigImportItem item, String text) {
        return api
                .find(api.post("/configs/{item}/check", Objects.requireNonNull(item.name())).readOnly()
                        .body(new PublishRequest(item.format(), text, null, null)), ConfigCheck.class)
                .filter(check -> !check.publishable())
                .flatMap(check -> check.findings().stream().filter(one -> !Boolean.FALSE.equals(one.rejects()))
                        .findFirst())
                .map(finding -> malformed(item, finding.line(), finding.problem(), finding.expected()));
    }

    private static ConfigImportItem malformed(ConfigImportItem item, int line, String problem, String expected) {
        return new ConfigImportItem(item.entry(), item.name(), Outcome.MALFORMED, null, null, null, null, problem,
                expected, line, null);
    }

    boolean isEmpty() {
        return rejected.isEmpty();
    }

    /** Returns the archive without them. The server counts them as malformed, since the manifest still lists them. */
    byte[] rest() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                if (!rejected.containsKey(file.getKey())) {
                    zip.putNextEntry(new ZipEntry(file.getKey()));
                    zip.write(file.getValue());
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the report on the {@link #rest}, with the reasons why the others are missing. */
    ConfigImportReport explain(ConfigImportReport report) {
        return new ConfigImportReport(report.namespace(), report.source(), report.recognizedBy(), report.outerFolder(),
                report.preview(), report.revision(), report.created(), report.changed(), report.unchanged(),
                report.skipped(), report.conflicting(), report.malformed(), report.ignored(),
                report.items().stream().map(item -> rejected.getOrDefault(item.entry(), item)).toList(),
                report.changeSet(), report.rejections());
    }
}
