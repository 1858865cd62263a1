package dev.roster.server.settings;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.StartRefusedException;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The port of the API and the console.
 *
 * @param trustedProxies Networks of the proxies whose {@code X-Forwarded-For} and {@code X-Forwarded-Proto} are
 *     trusted, such as {@code 10.1.0.0/24}. Excludes {@code server.forward-headers-strategy}.
 */
@ConfigurationProperties("roster.http")
public record HttpProperties(@DefaultValue List<String> trustedProxies) {

    public HttpProperties {
        trustedProxies = List.copyOf(trustedProxies);
    }

    /**
     * Returns {@code trustedProxies} as ranges.
     *
     * @throws StartRefusedException if one is no network
     */
    public List<AddressRange> proxyRanges() {
        return trustedProxies.stream().map(HttpProperties::parse).toList();
    }

    private static AddressRange parse(String network) {
        try {
            return AddressRange.parse(network);
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("roster.http.trusted-proxies has '" + network + "'.",
                    "Give IP addresses or networks, such as 10.1.0.0/24.");
        }
    }
}
