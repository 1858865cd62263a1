package dev.roster.server.settings;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where the members are looked up. */
public sealed interface MemberSource {

    /**
     * Reads {@code dns-srv:NAME}, or a discovery URL.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    static MemberSource valueOf(String text) {
        Matcher dns = Dns.FORM.matcher(text.strip());
        if (dns.matches()) {
            return new Dns(dns.group(1));
        }
        Matcher url = Url.FORM.matcher(text.strip());
        if (url.matches()) {
            return new Url(URI.create(url.group(1) + url.group(3)), url.group(2) != null);
        }
        throw new IllegalArgumentException("'" + text + "' is not a member discovery source, expected"
                + " dns-srv: and the full name of SRV records, such as dns-srv:_roster._tcp.example.org, or a discovery"
                + " URL with a path and no query, such as https://etcd.example.org:2379/v2/keys/discovery/shop");
    }

    /**
     * Records in DNS.
     *
     * @param name full name of the SRV records (RFC 2782), one for each member, such as {@code _roster._tcp.example.org}
     */
    record Dns(String name) implements MemberSource {
        private static final Pattern FORM = Pattern
                .compile("dns-srv:([A-Za-z0-9_-]{1,63}(?:\\.[A-Za-z0-9_-]{1,63})+\\.?)");

        @Override
        public String toString() {
            return "dns-srv:" + name;
        }
    }

    /**
     * A directory of keys in another Roster or in etcd, in which the members register.
     *
     * @param uri without credentials, and without a slash at its end
     * @param hadCredentials whether it was written with some. That is refused later: a failure to read it would print them
     */
    record Url(URI uri, boolean hadCredentials) implements MemberSource {
        private static final Pattern FORM = Pattern.compile("(https?://)(.*@)?"
                + "((?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:.]+])(?::[0-9]{1,5})?(?:/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)+)/?");

        @Override
        public String toString() {
            return uri.toString();
        }
    }
}
