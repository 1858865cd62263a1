package dev.roster.server.backup.s3;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of objects in S3.
 *
 * @param name of the bucket
 * @param prefix the key prefix; empty, or ending with a slash
 * @param endpoint scheme, host and port of the service
 * @param pathStyle whether the name of the bucket is in the path, and not in front of the host
 */
public record Bucket(String name, String prefix, URI endpoint, String region, boolean pathStyle) {

    private static final Pattern LOCATION = Pattern
            .compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[^/\\p{Cntrl}]+)*)/?");
    private static final int MAX_LOCATION = 800;

    /** Returns whether a location is meant as a URL rather than a folder. */
    public static boolean isMeantBy(String location) {
        return location.contains("://") || location.startsWith("s3:");
    }

    /**
     * Parses the operator's settings.
     *
     * @param endpoint null for Amazon's own in the region
     * @param pathStyle null to guess from the endpoint
     * @param names maps {@code to}, {@code endpoint}, {@code region} and {@code path-style} to the setting names for
     *     messages
     * @throws IllegalArgumentException which names the setting
     */
    public static Bucket of(String location, @Nullable String endpoint, String region, @Nullable Boolean pathStyle,
            UnaryOperator<String> names) {
        Matcher parts = LOCATION.matcher(location);
        if (location.length() > MAX_LOCATION || !parts.matches()) {
            throw new IllegalArgumentException(names.apply("to") + " is " + shown(location)
                    + ", expected a folder, or s3://bucket/prefix with a bucket of 3 to 63 lower-case letters, digits, dots and hyphens");
        }
        if (!region.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,62}") || (endpoint == null && region.contains("_"))) {
            throw new IllegalArgumentException(
                    names.apply("region") + " is " + region + ", expected a name such as eu-central-1");
        }
        String name = parts.group(1);
        URI service = endpoint == null
                ? URI.create("https://s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : ""))
                : service(endpoint, names);
        // Amazon's certificates do not cover a name with dots.
        boolean inPath = pathStyle == null ? endpoint != null || name.contains(".") : pathStyle;
        if (!inPath && (service.getHost().startsWith("[")
                || URI.create("//" + name + "." + service.getHost()).getHost() == null)) {
            throw new IllegalArgumentException(names.apply("path-style") + " is false, but " + name + "."
                    + service.getHost() + " is not a host name. Set it to true");
        }
        return new Bucket(name, parts.group(2).isEmpty() ? "" : parts.group(2).substring(1) + "/", service, region,
                inPath);
    }

    private static URI service(String endpoint, UnaryOperator<String> names) {
        Matcher parts = Pattern.compile("(https?)://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(?::([1-9]\\d{0,4}))?/?")
                .matcher(endpoint);
        try {
            if (parts.matches()) {
                int port = parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3));
                // The Host header is signed, and omits the default port.
                boolean usual = port == (parts.group(1).equals("https") ? 443 : 80);
                if (port <= 0xFFFF) {
                    return new URI(parts.group(1), null, parts.group(2), usual ? -1 : port, null, null, null);
                }
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(names.apply("endpoint") + " is " + shown(endpoint)
                + ", expected https://host or https://host:port, without bucket, path or credentials");
    }

    static String shown(String address) {
        return address.contains("@") ? "an address with credentials" : address;
    }

    /** Returns the location as an {@code s3://} URL. */
    String location() {
        return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix.substring(0, prefix.length() - 1));
    }

    /** Returns the address of an object under the prefix. */
    URI object(String file) {
        return URI.create(root() + "/" + encode(prefix + file).replace("%2F", "/"));
    }

    /** Returns the URL for listing a page of the objects directly under the prefix whose names begin with a text. */
    URI page(String beginning, @Nullable String token) {
        return URI.create(
                root() + (pathStyle ? "" : "/") + "?list-type=2&delimiter=%2F&prefix=" + encode(prefix + beginning)
                        + (token == null ? "" : "&continuation-token=" + encode(token)));
    }

    private String root() {
        return pathStyle
                ? endpoint + "/" + name
                : endpoint.getScheme() + "://" + name + "." + endpoint.getRawAuthority();
    }

    /** Percent-encodes all but the unreserved characters of RFC 3986, as signatures require. */
    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A").replace("%7E",
                "~");
    }
}
