package dev.roster.server.api.wire;

import dev.roster.api.config.ConfigClient;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.gray.GrayClient;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the identity of a configuration client. */
public final class ClientReader {
    private ClientReader() {}

    /**
     * Reads a client.
     *
     * @param sent its self-description; if null, no gray release selects it
     * @param from the request's source address, used if the client gives none
     * @throws InvalidArgumentException if the description is malformed
     */
    public static GrayClient client(@Nullable ConfigClient sent, String from) {
        if (sent == null) {
            return GrayClient.UNKNOWN;
        }
        String address = sent.address();
        Map<String, String> labels = sent.labels();
        return new GrayClient(sent.instance(), address == null ? known(from) : address,
                labels == null ? Map.of() : labels);
    }

    private static @Nullable String known(String from) {
        try {
            return InetAddress.ofLiteral(from).getHostAddress();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
