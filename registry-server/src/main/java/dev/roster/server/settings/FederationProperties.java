package dev.roster.server.settings;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.federation.Topology;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Other data centers. All members of a cluster need the same.
 *
 * @param name What other data centers call this one: 1 to 32 lower-case letters, digits and hyphens. Needed to follow or be followed.
 * @param follows The data centers to follow, in the order of failover. Each has {@code name}, {@code urls},
 *     {@code token-file}, and {@code services} or {@code configs}; optionally {@code ca-file}, {@code allow-plain-http}
 *     and {@code max-size}.
 * @param followers The data centers that may follow this one: for the name of each, the user or application whose token it has.
 * @param brokenAfter Time without contact after which a link counts as broken, from 4 seconds to 1 hour.
 */
@ConfigurationProperties(value = "roster.federation", ignoreUnknownFields = false)
public record FederationProperties(@Nullable String name, @DefaultValue List<Followed> follows,
        @DefaultValue Map<String, String> followers, @DefaultValue("10s") Duration brokenAfter) {

    private static final String PREFIX = "roster.federation.";
    private static final NameForm NAME = NameForm.ofLowerCase("-", 32);
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final int MAX_LINKS = 32;
    private static final Duration MIN_SILENCE = Duration.ofSeconds(4);

    public FederationProperties {
        follows = List.copyOf(follows);
        followers = Map.copyOf(followers);
        if (name != null || !follows.isEmpty() || !followers.isEmpty()) {
            checkName("name", name);
        }
        if (follows.size() > MAX_LINKS || followers.size() > MAX_LINKS) {
            throw refused(follows.size() > MAX_LINKS ? "follows" : "followers", "too long",
                    "at most " + MAX_LINKS + " data centers");
        }
        Set<String> names = new HashSet<>();
        for (int i = 0; i < follows.size(); i++) {
            Followed other = follows.get(i);
            other.check("follows[" + i + "].");
            if (other.name().equals(name) || !names.add(other.name())) {
                throw refused("follows[" + i + "].name", other.name(), "each data center once, and not this one");
            }
        }
        followers.forEach((follower, user) -> {
            checkName("followers", follower);
            if (user.isBlank()) {
                throw refused("followers." + follower, "empty", "the name of a user or application");
            }
        });
        if (brokenAfter.compareTo(MIN_SILENCE) < 0 || brokenAfter.compareTo(Duration.ofHours(1)) > 0) {
            throw refused("broken-after", brokenAfter, "4 seconds to 1 hour");
        }
    }

    /**
     * A data center that is followed.
     *
     * @param name What it calls itself.
     * @param urls Addresses of its members, or of a load balancer before them.
     * @param tokenFile File with a token that may read the namespaces there.
     * @param caFile Certificates in PEM of the authorities to trust; by default those that the JDK trusts.
     * @param allowPlainHttp Whether the token may go to another machine without TLS.
     * @param services Namespaces whose services are followed, each as {@code name} or {@code theirs:ours}.
     * @param configs Namespaces whose configuration is proposed for review, in the same way.
     * @param maxSize Most memory that the copies of its instances and items may take; 1 MB or more.
     */
    public record Followed(@DefaultValue("") String name, @DefaultValue List<URI> urls,
            @DefaultValue("") String tokenFile, @Nullable String caFile, @DefaultValue("false") boolean allowPlainHttp,
            @DefaultValue List<String> services, @DefaultValue List<String> configs,
            @DefaultValue("32MB") DataSize maxSize) {

        private void check(String path) {
            checkName(path + "name", name);
            if (urls.isEmpty()) {
                throw refused(path + "urls", "empty", "an address such as https://roster.west.example.org:7400");
            }
            urls.forEach(url -> checkUrl(path, url));
            if (maxSize.toMegabytes() < 1) {
                throw refused(path + "max-size", maxSize, "1 MB or more");
            }
            if (tokenFile.isBlank()) {
                throw refused(path + "token-file", "empty", "the file with a token of data center " + name);
            }
            if (namespaces(path + "services", services).size() + namespaces(path + "configs", configs).size() == 0) {
                throw refused(path + "services", "empty", "a namespace in services or configs");
            }
        }

        private void checkUrl(String path, URI url) {
            if (url.getRawAuthority() != null && url.getRawAuthority().contains("@")) {
                throw refused(path + "urls", "an address with a user", "the credentials in token-file");
            }
            boolean plain = "http".equals(url.getScheme());
            if (url.getHost() == null || url.getQuery() != null || url.getFragment() != null
                    || !(plain || "https".equals(url.getScheme()))) {
                throw refused(path + "urls", url, "addresses such as https://roster.west.example.org:7400");
            }
            if (plain && !allowPlainHttp && !LOOPBACK.matcher(url.getHost()).matches()) {
                throw refused(path + "urls", url,
                        "https, since the token is sent there; or allow-plain-http=true if the network encrypts");
            }
        }

        /** Returns it as the feature takes it. */
        Topology.Source source() {
            return new Topology.Source(name, namespaces("services", services), namespaces("configs", configs),
                    maxSize.toBytes());
        }
    }

    /** Returns it as the feature takes it. */
    public Topology topology() {
        return new Topology(name, follows.stream().map(Followed::source).toList(), followers, brokenAfter);
    }

    private static Map<NamespaceName, NamespaceName> namespaces(String path, List<String> entries) {
        Map<NamespaceName, NamespaceName> namespaces = new HashMap<>();
        for (String entry : entries) {
            int colon = entry.indexOf(':');
            try {
                NamespaceName theirs = new NamespaceName(colon < 0 ? entry : entry.substring(0, colon));
                NamespaceName ours = new NamespaceName(entry.substring(colon + 1));
                if (namespaces.containsValue(ours) || namespaces.put(theirs, ours) != null
                        || namespaces.size() > Topology.MAX_NAMESPACES) {
                    throw refused(path, entry, "each namespace once, and at most " + Topology.MAX_NAMESPACES);
                }
            } catch (InvalidArgumentException e) {
                throw refused(path, entry, "a namespace, or theirs:ours; each of " + e.expected());
            }
        }
        return namespaces;
    }

    private static void checkName(String path, @Nullable String name) {
        if (name == null || !NAME.accepts(name)) {
            throw refused(path, name == null || name.isEmpty() ? "empty" : name,
                    "the name of a data center: 1 to 32 lower-case letters, digits and hyphens");
        }
    }

    private static IllegalArgumentException refused(String path, Object value, String expected) {
        return new IllegalArgumentException(PREFIX + path + " is " + value + ", expected " + expected);
    }
}
