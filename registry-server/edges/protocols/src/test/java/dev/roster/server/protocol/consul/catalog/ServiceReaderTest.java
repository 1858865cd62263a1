package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.CheckId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Definitions are only read here: nothing is called. */
class ServiceReaderTest {
    private static final Schedule EVERY_5S = new Schedule(Duration.ofSeconds(5), Duration.ofSeconds(5), 1, 1);

    private static DeclaredService read(String json) {
        return ServiceReader.read(Fields.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), "web_1",
                new CheckReader(null, false));
    }

    private static DeclaredService withCheck(String fields) {
        return read("{'Name':'web','Check':{" + fields + "}}");
    }

    private static Check check(String fields) {
        return withCheck(fields).registration().checks().getFirst();
    }

    @Test
    void mapsEveryKindOfCall() {
        assertThat(check("'HTTP':'https://WEB_1?a=b','Interval':'5s','Method':'HEAD','Header':{'X':['y']}").method())
                .isEqualTo(new CheckMethod.Http("/?a=b", 443, new CheckTls(new CheckTls.SystemAuthorities(), null),
                        EVERY_5S, new CheckRequest("HEAD", Map.of("X", List.of("y")))));
        assertThat(check("'tcp':'[::1]:81','interval':'5s'").method()).isEqualTo(new CheckMethod.Tcp(81, EVERY_5S));
        assertThat(check("'GRPC':'localhost:82/a.B','Interval':'5s'").method())
                .isEqualTo(new CheckMethod.Grpc("a.B", 82, null, EVERY_5S));
    }

    @Test
    void bringsTimesIntoRange() {
        assertThat(check("'TTL':'10ms','deregister_critical_service_after':'5s'")).isEqualTo(new Check(
                new CheckId("service:web"), new CheckMethod.Report(Duration.ofSeconds(1)), CheckStatus.CRITICAL,
                Duration.ofMinutes(1)));
        assertThat(check("'TTL':'1s'").deregisterAfter()).isEqualTo(Duration.ofDays(1));
        assertThat(check("'TCP':'web_1:80','Interval':'1s'").deregisterAfter()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'HTTP':'http://other/health'                 | no other host
            'HTTP':'http://me:secret@web_1/'             | without a user
            'HTTP':'http://web_1','Body':'secret'        | Body
            'HTTP':'http://web_1','Method':'DELETE'      | GET, HEAD
            'HTTP':'https://web_1','TLSSkipVerify':true  | allow-unverified-tls
            'TCP':'web_1'                                | host:port
            'UDP':'web_1:53'                             | TTL, HTTP, TCP or GRPC
            """)
    void aCheckThatCannotBeMadeIsCriticalAndSaysWhy(String fields, String reason) {
        Registration registration = withCheck(fields + ",'Interval':'5s','Status':'passing'").registration();

        assertThat(registration.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(registration.checks()).isEmpty();
        assertThat(String.valueOf(registration.origin())).contains(reason).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'Header':{'Authorization':'secret'}", "'Header':{'Authorization':[secret]}",
            "'Body':{'password':'secret'}"})
    void aRefusalRepeatsNoSecret(String field) {
        assertThatThrownBy(() -> withCheck("'HTTP':'http://web_1','Interval':'5s'," + field))
                .hasMessageContaining("expected").hasMessageNotContaining("secret");
    }

    @Test
    void takesAnEmptyCheckForNone() {
        assertThat(withCheck("'TTL':null,'HTTP':'','Header':{}").checks()).isEmpty();
    }

    /** All of this is stored, and has to be understood for ever. */
    @Test
    void keepsTheNamesOfKeysDetailsAndAliases() {
        DeclaredService service = read("""
                {'ID':'w','Name':'web','EnableTagOverride':true,'Weights':{'Passing':3,'Warning':2},
                 'TaggedAddresses':{'wan':{'Address':'far','Port':1}},'Check':{'TTL':'9s','Name':'n','Notes':'o'}}""")
                .with(DeclaredService.AGENT, "a").with(DeclaredService.REGISTERED_BY, "b")
                .with(DeclaredService.FILE, "f")
                .with(DeclaredService.MAINTENANCE, "m").with(DeclaredService.NODE_MAINTENANCE, "n")
                .on("Db", "db", Map.of("k", "v")).withChecks(List.of(new DeclaredCheck("disk", "", "", "",
                        new DeclaredCheck.Fixed(CheckStatus.WARNING, "full", true))));
        Origin origin = Objects.requireNonNull(service.registration().origin());

        assertThat(service.key(new NamespaceName("shop"))).hasToString("shop/web/w:db");
        assertThat(origin.aliases()).containsOnly("id:w", "check:service:w", "check:disk", "ttl-check:service:w from a",
                "node:db", "agent:a",
                "file");
        assertThat(new TreeMap<>(origin.details())).hasToString("""
                {agent=a, check.1.id=service:w, check.1.name=n, check.1.notes=o, check.1.type=ttl, check.2.id=disk, \
                check.2.of=node, check.2.output=full, check.2.status=warning, enableTagOverride=true, file=f, \
                maintenance=m, node=Db, nodeAddress=db, nodeMaintenance=n, nodeMeta.k=v, registeredBy=b, \
                taggedAddress.wan=far:1, warningWeight=2}""");
    }
}
