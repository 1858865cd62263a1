package dev.roster.server.store.raft;

import java.security.KeyStore;
import org.jspecify.annotations.Nullable;

/**
 * The key and trust stores for mutual TLS (mTLS) between members.
 *
 * @param identity holds the member's private key and certificate chain
 * @param password of the key in {@code identity}
 * @param trusted holds the certificates of the authorities that sign members
 * @param sharedName the name that other members' certificates must have; null for the host that is dialed
 */
public record MemberTls(KeyStore identity, String password, KeyStore trusted, @Nullable String sharedName) {

    /** Creates stores for members whose certificates name their hosts. */
    public MemberTls(KeyStore identity, String password, KeyStore trusted) {
        this(identity, password, trusted, null);
    }
    @Override
    public String toString() {
        return "MemberTls[***]";
    }
}
