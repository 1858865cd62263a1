package dev.roster.benchmarks.server;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterCluster;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** The loads of the benchmarks of writes. Each registration and publication is a new one. Not thread-safe. */
final class WriteRequests {
    private static final String VALUE = Base64.getEncoder().encodeToString(new byte[256]);
    /** Enough that no namespace reaches its limit of instances. */
    private static final int NAMESPACES = 16;

    private long sent;

    /** Returns the header with a new token of an editor. */
    static String editorToken(RosterCluster cluster) {
        try (RosterClient admin = RosterClient.builder().addresses(cluster.addresses())
                .credentials(Credentials.token(cluster.token())).build()) {
            return "Authorization: Bearer "
                    + admin.security().issueToken(new TokenRequest("benchmark", Role.EDITOR, Duration.ofHours(6)))
                            .secret()
                    + "\r\n";
        }
    }

    long sent() {
        return sent;
    }

    HttpLoad registrations(List<Integer> ports, String token) {
        return new HttpLoad(ports, () -> HttpLoad.request("PUT",
                nextNamespace() + "/services/s" + sent % 4096 + "/instances/i" + sent, token,
                "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT10M\"}"));
    }

    HttpLoad publications(List<Integer> ports, String token) {
        return new HttpLoad(ports, () -> HttpLoad.request("PUT", nextNamespace() + "/configs/c" + sent, token,
                "{\"format\":\"yaml\",\"content\":\"greeting: hello\\nnumber: " + sent + "\"}"));
    }

    HttpLoad gatewayPuts(List<Integer> ports) {
        return new HttpLoad(ports, () -> HttpLoad.request("POST", "/v3/kv/put", "",
                "{\"key\":\"a2V5" + (1000 + ++sent % 9000) + "\",\"value\":\"" + VALUE + "\"}"));
    }

    private String nextNamespace() {
        return "/api/v1/namespaces/n" + ++sent % NAMESPACES;
    }
}
