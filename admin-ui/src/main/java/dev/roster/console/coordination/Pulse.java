package dev.roster.console.coordination;

import dev.roster.api.coordination.SignOfLife;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.layout.Slice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * When the leader last heard of a session, in whole seconds.
 *
 * @param late whether two thirds of its time are over, so that it has missed a turn
 */
record Pulse(long silent, long ttl, boolean late) {

    /**
     * Asks for the sessions of one page at once. Only a leader knows, and the page is of use without: then none is told of.
     *
     * @return by the id of the session
     */
    static Map<String, Pulse> of(Stream<String> sessions, String ns, Api api) {
        List<String> ids = sessions.distinct().limit(Slice.ROWS).toList();
        Map<String, Pulse> pulses = new HashMap<>();
        if (ids.isEmpty()) {
            return pulses;
        }
        ApiCall call = ApiCall.get("/namespaces/{namespace}/signs-of-life", ns);
        for (String id : ids) {
            call = call.query("session", id);
        }
        try {
            api.list(call, SignOfLife.class).items().forEach(sign -> pulses.put(sign.session(), of(sign)));
            return pulses;
        } catch (GatewayException e) {
            return pulses;
        }
    }

    private static Pulse of(SignOfLife sign) {
        return new Pulse(sign.silentFor().toSeconds(), sign.ttl().toSeconds(),
                sign.silentFor().toMillis() * 3 > sign.ttl().toMillis() * 2);
    }
}
