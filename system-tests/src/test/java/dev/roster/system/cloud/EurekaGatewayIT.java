package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Spring Cloud Gateway, with the routes that it derives from Eureka's applications. */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("long")
class EurekaGatewayIT {

    private static final String LOCATOR = "spring.cloud.gateway.server.webflux.discovery.locator.";

    @Test
    void routesAServiceWhoseNacosGroupHasAnUnderscore(SharedRoster roster, @TempDir Path directory) throws Exception {
        EurekaCalls user = EurekaCalls.ofNewUser(roster, "gateway");
        EurekaCalls.api(roster).change("PUT", "namespaces/default/grants/user:gateway",
                "{'grants': [{'role': 'reader', 'kind': 'services', 'name': 'PAY_GROUP--routed'}]}");

        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            // Roster's own HTTP port serves as the instance.
            String withoutBeats = URLEncoder.encode(
                    "{\"preserved.heart.beat.timeout\":\"600000\",\"preserved.ip.delete.timeout\":\"600000\"}", UTF_8);
            URI register = URI.create("http://127.0.0.1:" + roster.ports().nacos() + "/nacos/v1/ns/instance"
                    + "?serviceName=routed&groupName=PAY_GROUP&metadata=" + withoutBeats + "&ip=127.0.0.1&port="
                    + roster.process().address().getPort());
            assertThat(http.send(HttpRequest.newBuilder(register).POST(BodyPublishers.noBody()).build(),
                    BodyHandlers.ofString()).body()).isEqualTo("ok");

            try (SpringProcess gateway = SpringProcess.start(Path.of("spring-cloud/gateway/Gateway.java"), "Gateway",
                    SpringProcess.jars("spring-cloud/gateway"), directory,
                    List.of("eureka.client.service-url.defaultZone=" + user.urlWithPassword(),
                            "eureka.client.register-with-eureka=false",
                            "eureka.client.registry-fetch-interval-seconds=2",
                            LOCATOR + "enabled=true", LOCATOR + "lower-case-service-id=true"))) {
                HttpRequest routed = HttpRequest
                        .newBuilder(
                                gateway.awaitReady().address().resolve("/pay-group--routed/actuator/health/liveness"))
                        .build();

                Awaitility.await("the gateway has the route").atMost(Duration.ofMinutes(1)).untilAsserted(
                        () -> assertThat(http.send(routed, BodyHandlers.ofString()).body()).contains("\"UP\""));
            }
        }
    }
}
