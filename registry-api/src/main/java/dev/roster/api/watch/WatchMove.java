package dev.roster.api.watch;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks a client to resume its stream at another member, because this one has more than its share. The stream stays open.
 *
 * @param member id of a member with room
 * @param address its URL; null if it advertises none
 */
public record WatchMove(@Nullable String member, @Nullable String address) {

    /** The request header by which a client asks for these events. */
    public static final String HEADER = "Roster-Movable";

    /**
     * The request header that names the member. Any other one responds with 409 and closes the connection: behind a load
     * balancer, a client's pooled connections never lead to a new member.
     */
    public static final String TARGET_HEADER = "Roster-Move-To";

    /**
     * Returns the address, unless it is malformed or would take credentials from HTTPS to HTTP.
     *
     * @param sender the address from which this event came
     */
    public Optional<URI> target(URI sender) {
        if (address == null) {
            return Optional.empty();
        }
        try {
            URI url = new URI(address.endsWith("/") ? address.substring(0, address.length() - 1) : address);
            boolean safe = "https".equals(url.getScheme())
                    || ("http".equals(url.getScheme()) && "http".equalsIgnoreCase(sender.getScheme()));
            return safe && url.getHost() != null && url.getPort() <= 65_535 && url.getUserInfo() == null
                    && url.getQuery() == null
                    && url.getFragment() == null ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
