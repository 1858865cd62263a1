package dev.roster.server.settings;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.secretstore.StoreClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * A master key in the Transit engine of Vault or OpenBao.
 *
 * @param address URL of Vault or OpenBao. Setting it enables a master key in the Transit engine.
 * @param key Name of the key, which must exist.
 * @param mount Path of the Transit engine.
 * @param namespace Namespace in Vault Enterprise or OpenBao.
 * @param caFile Trusted CA certificates (PEM); by default those of the JDK.
 * @param auth How members sign in: {@code token}, {@code approle} or {@code kubernetes}.
 * @param authMount Path of the auth method; by default its name.
 * @param role Role id for AppRole, or the role for Kubernetes.
 * @param credentialFile File with the token, or with the secret id for AppRole. Read again whenever it is needed.
 */
public record TransitProperties(@Nullable String address, @DefaultValue("roster") String key,
        @DefaultValue("transit") String mount, @Nullable String namespace, @Nullable Path caFile,
        @DefaultValue("token") String auth, @Nullable String authMount, @Nullable String role,
        @Nullable Path credentialFile) {

    private static final String PREFIX = "roster.secrets.transit.";
    private static final String PATH = "\\w[\\w.-]*(/\\w[\\w.-]*)*";

    /**
     * Returns the client if an address is set. Sends no request.
     *
     * @throws IllegalArgumentException which names the property
     */
    public Optional<RemoteKeyWrapping> open(StoreClients clients) {
        if (address == null || address.isBlank()) {
            return Optional.empty();
        }
        OutgoingCalls.require(PREFIX + "auth", auth, "token|approle|kubernetes", "token, approle or kubernetes");
        OutgoingCalls.require(PREFIX + "key", key, "\\w[\\w.-]{0,127}",
                "a name of up to 128 letters, digits and . _ -");
        OutgoingCalls.require(PREFIX + "mount", mount, PATH, "a path such as transit");
        String login = Objects.requireNonNullElse(authMount, auth);
        OutgoingCalls.require(PREFIX + "auth-mount", login, PATH, "a path such as " + auth);
        Auth method = Auth.valueOf(auth.toUpperCase(Locale.ROOT));
        if (method != Auth.TOKEN) {
            OutgoingCalls.require(PREFIX + "role", role, ".+", "the role for " + auth);
        }
        if (method != Auth.KUBERNETES) {
            OutgoingCalls.require(PREFIX + "credential-file", credentialFile, ".+",
                    "a file with the token or secret id");
        }
        try {
            // The credential is not read yet: Vault Agent cannot write it while Vault is down.
            return Optional.of(clients.transit(
                    new StoreConnection(null, address, ca(), method, login, role, namespace, mount, null, null), key,
                    () -> OutgoingCalls.read(PREFIX + "credential-file", Objects.requireNonNull(credentialFile))));
        } catch (InvalidArgumentException e) {
            throw new IllegalArgumentException(PREFIX + (e.field().equals("connection.ca") ? "ca-file" : "address")
                    + " is not valid, expected " + e.expected(), e);
        }
    }

    private @Nullable String ca() {
        try {
            return caFile == null ? null : Files.readString(caFile);
        } catch (IOException e) {
            throw new IllegalArgumentException(PREFIX + "ca-file is " + caFile + ", expected a readable PEM file", e);
        }
    }
}
