package dev.roster.system.chart;

import dev.roster.system.chart.PodNetwork.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls the ready pods of a {@link TestBed}: one of them as long as it works, then the next. Used by one thread. */
final class ServiceClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final TestBed bed;
    private String endpoint = "";
    private int turn;

    /** @param first which of the endpoints to begin with */
    ServiceClient(TestBed bed, int first) {
        this.bed = bed;
        this.turn = first;
    }

    /** Makes one attempt, and returns the response if it is a success or 404. */
    Optional<Response> call(String request, String body) {
        List<String> endpoints = bed.endpoints();
        if (endpoints.isEmpty()) {
            return Optional.empty();
        }
        if (!endpoints.contains(endpoint)) {
            endpoint = endpoints.get(turn % endpoints.size());
        }
        Response response = bed.call(endpoint, request, body, TIMEOUT);
        if (response.isSuccess() || response.status() == 404) {
            return Optional.of(response);
        }
        turn = endpoints.indexOf(endpoint) + 1;
        endpoint = "";
        return Optional.empty();
    }
}
