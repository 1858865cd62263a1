package dev.roster.api.secrets;

import org.jspecify.annotations.Nullable;

/**
 * Where a secret store is, and how Roster signs in. Only global admins change it. Responses have the defaults filled in.
 *
 * @param type required
 * @param address the URL; required for Vault, and the region's endpoint by default for AWS
 * @param ca the certificates to trust, in PEM; those of the JVM by default
 * @param auth required
 * @param authMount where Vault's auth method is mounted; {@code approle} or {@code kubernetes} by default
 * @param role AppRole's role id, the role for Kubernetes, or the id of an AWS access key
 * @param vaultNamespace the namespace in Vault Enterprise or OpenBao
 * @param mount where Vault's secrets engine is mounted; {@code secret} or {@code database} by default
 * @param region required for AWS
 * @param prefix put before the path of each reference, such as {@code production/}
 */
public record StoreConnection(@Nullable Type type, @Nullable String address, @Nullable String ca, @Nullable Auth auth,
        @Nullable String authMount, @Nullable String role, @Nullable String vaultNamespace, @Nullable String mount,
        @Nullable String region, @Nullable String prefix) {

    /** The kinds of stores. */
    public enum Type {
        /** Version 2 of the key-value engine of Vault or OpenBao. */
        VAULT_KV,
        /** The static roles of the database engine of Vault or OpenBao. */
        VAULT_DATABASE,
        /** AWS Secrets Manager. */
        AWS_SECRETS_MANAGER
    }

    /** The ways to sign in. */
    public enum Auth {
        /** Vault; the credential is a token. */
        TOKEN,
        /** Vault; the credential is a secret id. */
        APPROLE,
        /** Vault, with the service account token of the server's pod. */
        KUBERNETES,
        /** AWS; the credential is a secret access key. */
        ACCESS_KEY,
        /** AWS, with the credentials of the server's environment or pod. */
        AWS_ENVIRONMENT;

        /** Returns whether Roster signs in with its own identity, and needs no credential. */
        public boolean usesServerIdentity() {
            return this == KUBERNETES || this == AWS_ENVIRONMENT;
        }
    }
}
