package dev.roster.server.identity;

import static dev.roster.server.identity.TestDirectory.BASE;
import static dev.roster.server.identity.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.unboundid.ldap.sdk.LDAPException;
import dev.roster.server.ReadsOutput;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.UserName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;

@ReadsOutput
class LdapDirectoryTest {
    private static TestDirectory ldap;
    private static String eveId;

    private final LdapSetup setup = new LdapSetup(ldap).set("base", BASE).set("reader-password", PASSWORD)
            .set("people-base", "ou=people").set("groups-base", "ou=groups");

    @BeforeAll
    static void start() throws LDAPException {
        ldap = new TestDirectory(null);
        eveId = ldap.entries().getEntry("uid=eve,ou=people," + BASE, "entryUUID").getAttributeValue("entryUUID");
        String bob = "cn=O'Neil\\, Bob (a/b*),ou=people," + BASE;
        ldap.add(bob, "uid: bob", "mail: eve", "sn: O'Neil", "userPassword: " + PASSWORD);
        group("team", "member: " + bob, "member: cn=company,ou=groups," + BASE);
        group("division", "member: cn=team,ou=groups," + BASE);
        group("company", "member: cn=division,ou=groups," + BASE);
        group("of-bob", "memberUid: bob");
        group("of-eve", "memberUid: eve");
        group("of-the-user-team", "memberUid: team");
    }

    private static void group(String name, String... members) throws LDAPException {
        ldap.add("cn=" + name + ",ou=groups," + BASE,
                Stream.concat(Stream.of("cn: " + name), Stream.of(members)).toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        ldap.close();
    }

    private Person eve(String group) {
        return new Person("corp", "eve", new TreeSet<>(Set.of(new UserName(group))),
                setup.clock.instant().plus(LdapSetup.LIFETIME),
                new ExternalIdentity.Origin("ldap#entryUUID", eveId, List.of(), "eve"));
    }

    @Test
    void knowsPeopleAndTheirGroups() {
        assertThat(setup.build().find("eve", PASSWORD)).contains(eve("platform"));
        assertThat(setup.build().find("EVE", PASSWORD)).as("has one name").map(Person::name).contains("eve");
        assertThat(setup.groupsOf("ann")).isEmpty();
        assertThat(setup.rules("Ops Team=ops").build().find("eve", PASSWORD)).contains(eve("ops"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrong", "", " ", "\0"})
    void refusesWrongPasswords(String password) {
        assertThat(setup.build().find("eve", password)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "e*", "*", "eve)(uid=*", "eve,ou=people", "example\\eve", "ev\\65"})
    void findsNobodyByAPattern(String name) {
        assertThat(setup.build().find(name, PASSWORD)).isEmpty();
        assertThat(setup.set("people-filter", "(uid={1})").build().find(name, PASSWORD)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(uid={1})", "uid={0}", "(&(sn=O'Neil)(uid={0}))"})
    void findsAUserByOtherFiltersAndEscapesTheDn(String filter) {
        assertThat(setup.set("people-filter", filter).groupsOf("bob")).containsExactly("team");
    }

    @Test
    void deniesANameThatMatchesSeveralEntries(CapturedOutput output) {
        assertThat(setup.set("people-filter", "(|(uid={0})(mail={0}))").build().find("eve", PASSWORD)).isEmpty();
        assertThat(output).contains("2 entries match");
    }

    @Test
    void findsPosixGroupsByTheAccountNameWhateverWasTyped() {
        setup.set("groups-filter", "(memberUid={1})");

        assertThat(setup.groupsOf("bob")).containsExactly("of-bob");
        assertThat(setup.set("people-filter", "(mail={0})").groupsOf("eve")).containsExactly("of-bob");
    }

    @Test
    void followsNestedGroupsThroughACycleOnlyIfAsked() {
        setup.set("groups-filter", "(|(member={0})(memberUid={1}))");

        assertThat(setup.groupsOf("bob")).containsExactly("of-bob", "team");
        assertThat(setup.set("nested-groups", "true").groupsOf("bob")).containsExactly("company", "division", "of-bob",
                "team");
    }

    /** The timeout only ends a test that hangs. The log shows which limit ended the wait. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnADirectoryThatDoesNotRespond(CapturedOutput output) throws IOException {
        LdapDirectory directory;
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            directory = new LdapDirectory(setup.set("urls", "ldap://127.0.0.1:" + silent.getLocalPort()).settings(),
                    null, new RejectedSignIns(null, setup.clock), setup.clock, new SimpleMeterRegistry());

            assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> directory.find("eve", PASSWORD));
            assertThat(output).containsPattern("timed out, timeout used: ?[23]000 ?ms");
        }
        assertThatExceptionOfType(ProviderAwayException.class).as("nobody listens any more")
                .isThrownBy(() -> directory.find("eve", PASSWORD));
    }

    /** What is wrong with the settings of Roster is no reason to tell somebody that their password is. */
    @Test
    void saysThatItIsAwayWhenItMayNotSearch() {
        LdapDirectory directory = setup.set("reader-password", "old").build();

        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> directory.find("eve", PASSWORD));
    }

    @Test
    void aLockedAccountIsRejectedAndIsNoOutage() throws LDAPException {
        try (TestDirectory own = new TestDirectory(null)) {
            own.locked.add("uid=eve,ou=people," + BASE);

            assertThat(setup.set("urls", "ldap://127.0.0.1:" + own.port()).build().find("eve", PASSWORD)).isEmpty();
        }
    }

    @Test
    void aRejectedReaderPasswordIsNotRepeatedUntilLockout() throws LDAPException {
        try (TestDirectory own = new TestDirectory(null)) {
            LdapDirectory directory = setup.set("urls", "ldap://127.0.0.1:" + own.port()).set("reader-password", "old")
                    .build();

            for (int minute = 0; minute < 30; minute++) {
                assertThatExceptionOfType(ProviderAwayException.class)
                        .isThrownBy(() -> directory.find("eve", PASSWORD));
                assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> directory.lookUp("eve", null));
                setup.clock.advance(Duration.ofMinutes(1));
            }

            assertThat(own.binds).containsExactly("cn=reader", "cn=reader");
        }
    }

    @Test
    void trustsWhomTheSettingsSay(CapturedOutput output) throws Exception {
        TestAuthority authority = new TestAuthority();
        TestAuthority.Identity server = authority.issue("CN=ldap", new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        TestAuthority.Identity other = authority.issue("CN=ldap",
                new GeneralName(GeneralName.dNSName, "ldap.example.org"));
        SSLSocketFactory trust = authority.context(server).getSocketFactory();
        try (TestDirectory secured = new TestDirectory(authority.context(server));
                TestDirectory disguised = new TestDirectory(authority.context(other))) {
            assertThat(setup.set("urls", "ldaps://127.0.0.1:" + secured.port()).build(trust).find("eve", PASSWORD))
                    .map(Person::groups).contains(eve("platform").groups());
            assertThatExceptionOfType(ProviderAwayException.class).as("the certificate is for another host").isThrownBy(
                    () -> setup.set("urls", "ldaps://127.0.0.1:" + disguised.port()).build(trust).find("eve",
                            PASSWORD));
            assertThat(output).contains("No subject alternative names matching IP address 127.0.0.1");
        }
    }
}
