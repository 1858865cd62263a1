package dev.roster.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.api.config.ConfigItem;
import dev.roster.client.Credentials;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fills the Secrets that the chart has created in one namespace. Items are read with credentials of that namespace, so
 * Roster's grants decide where a secret may go, and the controller's own identity reads none.
 *
 * <p>It neither lists nor creates Secrets: either right would give it the other credentials of the namespace.
 */
final class SecretWriter {
    /** Also finds rotations of referenced secrets, which raise the revision of an item but do not change its listing. */
    private static final Duration CHECK = Duration.ofSeconds(30);
    private static final long TOKEN_SECONDS = 600;

    private final SyncContext context;
    private final String namespace;
    private final Settings.Secrets settings;
    private final String audience;
    private final DeliveredFiles files;
    private final WorkQueue queue;

    /** What each Secret was last compared with. Secrets are decrypted again only after a change on either side. */
    private final Map<String, Compared> compared = new ConcurrentHashMap<>();

    private record Compared(long itemRevision, String resourceVersion) {}

    SecretWriter(SyncContext context, String namespace, Settings.Secrets settings, String audience,
            DeliveredFiles files) {
        this.context = context;
        this.namespace = namespace;
        this.settings = settings;
        this.audience = audience;
        this.files = files;
        queue = context.contentQueue("Secret in " + namespace + " for ", this::reconcile);
    }

    void start() {
        context.items().subscribe(settings.items(), queue::add);
        context.every(CHECK, "Check of Secrets in " + namespace, () -> settings.items().forEach(queue::recheck));
    }

    private void reconcile(String name) {
        Secret secret = require(Names.inKubernetes(name),
                "the controller may not create Secrets, so run helm upgrade or sync the release");
        context.ownership().require(secret, name);
        files.put(secret, name);
        Optional<ConfigItem> masked = RosterReads.item(context.roster(), name, "masked");
        if (masked.isEmpty()) {
            RosterReads.requireDeleted(context.roster(), name);
            // The version stays, so that no pod is restarted into a missing file.
            write(secret, Map.of(), Map.of());
            throw new SyncException("the item does not exist");
        }
        if (new Compared(masked.get().revision(), secret.getMetadata().getResourceVersion())
                .equals(compared.get(name))) {
            return;
        }
        Credentials credentials = Credentials.token(token());
        RosterReads.item(context.roster().as(() -> credentials), name, "plain").ifPresent(item -> {
            Secret written = write(secret,
                    Map.of(DeliveredFiles.fileName(item),
                            Base64.getEncoder().encodeToString(item.content().getBytes(UTF_8))),
                    Map.of(DeliveredFiles.VERSION, Long.toString(item.version()), DeliveredFiles.PUBLICATION,
                            Names.digest(item.namespace() + "/" + item.revision() + "/" + item.publishedAt())));
            files.put(written, name);
            compared.put(name, new Compared(item.revision(), written.getMetadata().getResourceVersion()));
        });
    }

    private Secret write(Secret secret, Map<String, String> data, Map<String, String> annotations) {
        return data.equals(secret.getData())
                ? secret
                : context.kubernetes().resource(new SecretBuilder(secret).editMetadata().addToAnnotations(annotations)
                        .endMetadata().withData(data).build()).update();
    }

    private String token() {
        String secret = settings.tokenSecret();
        if (secret == null) {
            return context.kubernetes().serviceAccounts().inNamespace(namespace).withName(settings.serviceAccount())
                    .tokenRequest(new TokenRequestBuilder().withNewSpec().withAudiences(audience)
                            .withExpirationSeconds(TOKEN_SECONDS).endSpec().build())
                    .getStatus().getToken();
        }
        String encoded = require(secret, "create it with the key 'token'").getData().get("token");
        if (encoded == null) {
            throw new SyncException("Secret " + secret + " has no key 'token'");
        }
        return new String(Base64.getDecoder().decode(encoded), UTF_8).strip();
    }

    private Secret require(String name, String fix) {
        return Optional.ofNullable(context.kubernetes().secrets().inNamespace(namespace).withName(name).get())
                .orElseThrow(() -> new SyncException("Secret " + name + " does not exist; " + fix));
    }
}
