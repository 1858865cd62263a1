package dev.roster.server.security;

import java.security.cert.X509Certificate;

/** What a caller presents to authenticate. No form prints its secret. */
public sealed interface Credentials {

    /**
     * Name and password.
     *
     * @param user name of the user, in whatever form it was given
     * @param password the password
     */
    record Password(String user, String password) implements Credentials {
        @Override
        public String toString() {
            return "Password[user=" + user + "]";
        }
    }

    /**
     * A token.
     *
     * @param secret the secret returned when the token was issued
     */
    record Bearer(String secret) implements Credentials {
        @Override
        public String toString() {
            return "Bearer[]";
        }
    }

    /** A ticket that is presented only to renew a lease: see {@link Tickets#forRenewal}. */
    record Renewal(String ticket) implements Credentials {
        @Override
        public String toString() {
            return "Renewal[]";
        }
    }

    /**
     * A TLS client certificate. The client has proved that it holds the key, and the server trusts the issuer.
     *
     * @param certificate the leaf certificate
     */
    record Certificate(X509Certificate certificate) implements Credentials {
        @Override
        public String toString() {
            return "Certificate[" + certificate.getSubjectX500Principal() + "]";
        }
    }
}
