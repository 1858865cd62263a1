package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The same requests go to the real Eureka server and to Roster. The answers are equal, but for {@link Difference}. */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("compat")
class BesideEurekaIT {

    private static final String ORDERS = "apps/BESIDE-ORDERS";
    private static final String FIRST = ORDERS + "/host:orders:8080";

    private static final String AS_SPRING_SENDS = """
            , 'appGroupName': null, 'sid': 'na', 'homePageUrl': 'http://localhost:8080/', 'secureHealthCheckUrl': null,
            'statusPageUrl': 'http://localhost:8080/actuator/info', 'healthCheckUrl': 'http://localhost:8080/actuator/health',
            'secureVipAddress': 'beside-orders', 'countryId': 1, 'overriddenStatus': 'UNKNOWN', 'isCoordinatingDiscoveryServer': false,
            'lastUpdatedTimestamp': 100, 'actionType': null, 'asgName': null, 'port': {'$': 8080, '@enabled': 'true'},
            'securePort': {'$': 443, '@enabled': 'false'}, 'metadata': {'management.port': '8080', 'zone': 'east', 'weight': '2'}""";

    private static final String ON_AMAZON = """
            , 'dataCenterInfo': {'@class': 'com.netflix.appinfo.AmazonInfo', 'name': 'Amazon',
              'metadata': {'instance-id': 'i-1', 'availability-zone': 'eu-west-1a'}},
            'appGroupName': 'shop', 'asgName': 'stock-1', 'sid': 's', 'countryId': 2, 'vipAddress': 'beside-stock,beside-shop',
            'secureVipAddress': 'beside-safe', 'secureHealthCheckUrl': 'https://localhost/health', 'port': {'$': '80', '@enabled': false},
            'securePort': {'$': 8443, '@enabled': true},
            'metadata': {'a_b': '<&>', 'a$b': '', 'k8s.io/name': 'größe', '1st': 1, 'long': '%s'}"""
            .formatted("x".repeat(2000));

    private static final String IN_XML = """
            <instance>
              <instanceId>in xml</instanceId><hostName>localhost</hostName><app>beside-orders</app><ipAddr>127.0.0.1</ipAddr>
              <status>UP</status><overriddenstatus>OUT_OF_SERVICE</overriddenstatus><vipAddress>beside-shop</vipAddress>
              <port>81</port><securePort enabled='true'>8443</securePort><dataCenterInfo><name>MyOwn</name></dataCenterInfo>
              <leaseInfo><durationInSecs>3600</durationInSecs></leaseInfo><lastDirtyTimestamp>100</lastDirtyTimestamp>
              <metadata><a__b>1 &lt; 2</a__b><c><![CDATA[<d>]]></c></metadata>
            </instance>""";

    /** Each is documented in {@code protocol.eureka}. Patterns match {@code request fact: Eureka's | Roster's}. */
    private enum Difference {
        /** Each server has its clock, and Roster stores neither heartbeats nor when an instance was removed. */
        TIMES(".*/(registration|lastRenewal|eviction|serviceUp|lastUpdated)Timestamp: (\"?)\\d+\\2 \\| \\2\\d+\\2"),
        /** Eureka counts its own answers. Roster tells a revision of the store. */
        VERSION(".*/versions__delta: (\"?)-?\\d+\\1 \\| \\1\\d+\\1"),
        /** Clients treat the two alike, so Roster does not store which call came last. */
        ADDED_OR_MODIFIED(".*/actionType: \"?(ADDED|MODIFIED)\"? \\| \"?(ADDED|MODIFIED)\"?"),
        /** Roster names the field and what it expects, and has no body where clients act on the status. */
        ERROR_TEXT("\\S+ \\S+ error: .*"),
        /** Clients would take 500 for a failure of the server. */
        BAD_INPUT(".*(value=ASLEEP|Timestamp=never) code: 500 \\| 400"),
        /** Eureka writes one instance in XML as for the first version of its API, which lacked these statuses. */
        STATUS_OF_ONE_IN_XML("GET \\S+ /instance/status: DOWN \\| (OUT_OF_SERVICE|UNKNOWN)"),
        /** Names are found in either case. */
        CASE_OF_VIP("GET vips/BESIDE-STOCK /applications/.*");

        private final Pattern pattern;

        Difference(String pattern) {
            this.pattern = Pattern.compile(pattern, Pattern.DOTALL);
        }
    }

    private final List<EurekaCalls> servers = new ArrayList<>();
    private final Set<Difference> met = EnumSet.noneOf(Difference.class);
    private final List<String> unexplained = new ArrayList<>();
    private int requests;

    @Test
    void answersAsEurekaDoes(SharedRoster roster, @TempDir Path directory) throws IOException {
        try (SpringProcess real = SpringProcess.eurekaServer(directory,
                "eureka.server.use-read-only-response-cache=false")) {
            EurekaCalls ours = EurekaCalls.ofNewUser(roster, "beside");
            EurekaCalls theirs = new EurekaCalls(real.awaitReady().address() + "/eureka/", "any", "any");
            servers.addAll(List.of(theirs, ours));
            Awaitility.await("Eureka opens its registry after the start").atMost(Duration.ofMinutes(2))
                    .until(() -> theirs.send("GET", "apps", "", Map.of()).statusCode() == 200);

            read("apps", "apps/delta", ORDERS, FIRST, "instances/nobody", "vips/beside-orders");
            register();
            renew();
            override();
            refuse();
            cancel();
        }

        System.out.printf("%d requests to both servers; known differences: %s%n", requests, met);
        assertThat(unexplained).isEmpty();
        assertThat(met).containsExactly(Difference.values());
    }

    private void register() {
        registerFirst("STARTING", 100);
        registerFirst("UP", 200);
        registerFirst("STARTING", 150);
        registerFirst("OUT_OF_SERVICE", 200);
        change("POST", "apps/beside-stock", EurekaCalls.instance("beside-stock", "on-amazon", ON_AMAZON));
        change("POST", ORDERS, IN_XML);
        change("POST", ORDERS, EurekaCalls.instance("beside-orders", "bare", ", 'status': 'ASLEEP'"));
        change("PUT", FIRST + "/metadata?zone=west&new=a%20b+c&empty=", "");
        read("apps/", "apps?regions=", "apps/beside-orders", ORDERS + "/in%20xml", "instances/on-amazon",
                "vips/beside-orders",
                "vips/beside-shop", "vips/BESIDE-STOCK", "svips/beside-safe", "svips/beside-shop");
        compare("GET", "apps", "", Map.of());
        compare("GET", "apps", "", Map.of("Accept-Encoding", "gzip"));
        compare("GET", "apps/delta", "", Map.of("Accept-Encoding", "gzip", "Accept", "application/json"));
    }

    private void renew() {
        Stream.of(FIRST, FIRST + "?status=DOWN&lastDirtyTimestamp=200", FIRST + "?lastDirtyTimestamp=199",
                FIRST + "?lastDirtyTimestamp=201",
                ORDERS + "/in%20xml", ORDERS + "/bare", ORDERS + "/nobody", "apps/BESIDE-NOTHING/a")
                .forEach(path -> compare("PUT", path, "", Map.of()));
    }

    private void override() {
        change("DELETE", FIRST + "/status", "");
        change("PUT", FIRST + "/status?value=UP", "");
        change("PUT", FIRST + "/status?value=OUT_OF_SERVICE&lastDirtyTimestamp=200", "");
        change("PUT", FIRST + "/metadata?while=out", "");
        registerFirst("STARTING", 300);
        registerFirst("UP", 400);
        change("DELETE", FIRST + "/status?lastDirtyTimestamp=400", "");
        change("PUT", FIRST + "?status=UP&lastDirtyTimestamp=400", "");
        registerFirst("UP", 500);
        change("DELETE", ORDERS + "/in%20xml/status?value=UP", "");
        change("PUT", ORDERS + "/bare/status?value=UP", "");
        change("POST", ORDERS, EurekaCalls.instance("beside-orders", "bare", ", 'status': 'DOWN'"));
    }

    private void refuse() {
        String sound = EurekaCalls.instance("beside-orders", "wrong", "");
        Stream.of(sound.replace("hostName", "sid"), sound.replace("ipAddr", "sid"), sound.replace("ORDERS", "OTHER"),
                "{").forEach(body -> compare("POST", ORDERS, body, Map.of()));
        compare("POST", ORDERS, "text", Map.of("Content-Type", "text/plain"));
        Stream.of(FIRST + "/status?value=ASLEEP", FIRST + "?lastDirtyTimestamp=never",
                ORDERS + "/nobody/status?value=UP",
                ORDERS + "/nobody/metadata?a=b", ORDERS).forEach(path -> compare("PUT", path, "", Map.of()));
        change("DELETE", ORDERS + "/nobody/status", "");
    }

    private void cancel() {
        change("PUT", FIRST + "/status?value=OUT_OF_SERVICE", "");
        change("DELETE", FIRST, "");
        change("DELETE", FIRST, "");
        registerFirst("UP", 100);
        Stream.of(FIRST, ORDERS + "/bare", ORDERS + "/in%20xml", "apps/BESIDE-STOCK/on-amazon")
                .forEach(path -> change("DELETE", path, ""));
    }

    private void registerFirst(String status, long dirtyAt) {
        change("POST", ORDERS, EurekaCalls.instance("beside-orders", "host:orders:8080",
                AS_SPRING_SENDS + ", 'status': '%s', 'lastDirtyTimestamp': %d".formatted(status, dirtyAt)));
    }

    private void change(String method, String path, String body) {
        compare(method, path, body, Map.of());
        read("apps", "apps/delta", ORDERS, FIRST);
    }

    private void read(String... paths) {
        for (String path : paths) {
            compare("GET", path, "", Map.of("Accept", "application/json"));
            compare("GET", path, "", Map.of("Accept", "application/xml"));
        }
    }

    private void compare(String method, String path, String body, Map<String, String> headers) {
        Map<String, String> theirs = EurekaAnswer.facts(servers.getFirst().send(method, path, body, headers));
        Map<String, String> ours = EurekaAnswer.facts(servers.getLast().send(method, path, body, headers));
        requests++;
        Stream.concat(theirs.keySet().stream(), ours.keySet().stream()).distinct()
                .filter(fact -> !Objects.equals(theirs.get(fact), ours.get(fact)))
                .forEach(fact -> explain(
                        "%s %s %s: %s | %s".formatted(method, path, fact, theirs.get(fact), ours.get(fact))));
    }

    private void explain(String difference) {
        Stream.of(Difference.values()).filter(known -> known.pattern.matcher(difference).matches()).findFirst()
                .ifPresentOrElse(met::add, () -> unexplained.add("request " + requests + ", " + difference));
    }
}
