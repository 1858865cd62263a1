package dev.roster.server.identity;

import static dev.roster.server.identity.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.unboundid.ldap.sdk.LDAPException;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.identity.DirectorySettings.Reader;
import dev.roster.server.identity.DirectorySettings.Search;
import dev.roster.server.security.AccessException.ProviderAwayException;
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
import javax.net.ssl.SSLSocketFactory;
import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LdapDirectoryTest {
    private static final GroupNames ALIKE = GroupNames.of(List.of());
    private static final Reader READER = new Reader("cn=reader", PASSWORD);
    private static TestDirectory ldap;

    private final MovableClock clock = new MovableClock();

    @BeforeAll
    static void start() throws LDAPException {
        ldap = new TestDirectory(null);
    }

    @AfterAll
    static void stop() {
        ldap.close();
    }

    private LdapDirectory directory(String url, GroupNames names, Reader reader, @Nullable SSLSocketFactory tls) {
        return new LdapDirectory(new DirectorySettings("corp", List.of(url), "dc=example,dc=org", null, reader,
                new Search("ou=people", "(uid={0})"), new Search("ou=groups", "(member={0})"), "uid", names,
                Duration.ofMinutes(10), tls), clock, new SimpleMeterRegistry());
    }

    private LdapDirectory directory() {
        return directory("ldap://127.0.0.1:" + ldap.port(), ALIKE, READER, null);
    }

    private Person eve(String group) {
        return new Person("corp", "eve", new TreeSet<>(Set.of(new UserName(group))),
                clock.instant().plus(Duration.ofMinutes(10)));
    }

    @Test
    void knowsPeopleAndTheirGroups() {
        assertThat(directory().find("eve", PASSWORD)).contains(eve("platform"));
        assertThat(directory().find("EVE", PASSWORD)).as("has one name").contains(eve("platform"));
        assertThat(directory().find("ann", PASSWORD).orElseThrow().groups()).isEmpty();
        assertThat(
                directory("ldap://127.0.0.1:" + ldap.port(), GroupNames.of(List.of(GroupRule.valueOf("Ops Team=ops"))),
                        READER, null).find("eve", PASSWORD))
                .contains(eve("ops"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrong", "", " "})
    void refusesWrongPasswords(String password) {
        assertThat(directory().find("eve", password)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "e*", "*", "eve)(uid=*", "eve,ou=people"})
    void findsNobodyByAPattern(String name) {
        assertThat(directory().find(name, PASSWORD)).isEmpty();
    }

    @Test
    void knowsPeopleOfActiveDirectory() {
        LdapDirectory active = new LdapDirectory(
                new DirectorySettings("corp", List.of("ldap://127.0.0.1:" + ldap.port()), "", "example.org", null,
                        new Search("", "(&(objectClass=user)(userPrincipalName={0}))"), new Search("", "(member={0})"),
                        "sAMAccountName", ALIKE, Duration.ofMinutes(10), null),
                clock, new SimpleMeterRegistry());

        assertThat(active.find("eve", PASSWORD)).contains(eve("platform"));
        assertThat(active.find("eve", "wrong")).isEmpty();
    }

    @Test
    void saysThatItIsAwayWithinSeconds() throws IOException {
        LdapDirectory directory;
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            directory = directory("ldap://127.0.0.1:" + silent.getLocalPort(), ALIKE, READER, null);
            long begin = System.nanoTime();

            assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> directory.find("eve", PASSWORD));
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(9));
        }
        assertThatExceptionOfType(ProviderAwayException.class).as("nobody listens any more")
                .isThrownBy(() -> directory.find("eve", PASSWORD));
    }

    /** What is wrong with the settings of Roster is no reason to tell somebody that their password is. */
    @Test
    void saysThatItIsAwayWhenItMayNotSearch() {
        LdapDirectory directory = directory("ldap://127.0.0.1:" + ldap.port(), ALIKE, new Reader("cn=reader", "old"),
                null);

        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> directory.find("eve", PASSWORD));
    }

    @Test
    void trustsWhomTheSettingsSay() throws Exception {
        TestAuthority authority = new TestAuthority();
        TestAuthority.Identity server = authority.issue("CN=ldap", new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        TestAuthority.Identity other = authority.issue("CN=ldap",
                new GeneralName(GeneralName.dNSName, "ldap.example.org"));
        SSLSocketFactory trust = authority.context(server).getSocketFactory();
        try (TestDirectory secured = new TestDirectory(authority.context(server));
                TestDirectory disguised = new TestDirectory(authority.context(other))) {
            assertThat(directory("ldaps://127.0.0.1:" + secured.port(), ALIKE, READER, trust).find("eve", PASSWORD))
                    .contains(eve("platform"));
            assertThatExceptionOfType(ProviderAwayException.class).as("the certificate is for another host").isThrownBy(
                    () -> directory("ldaps://127.0.0.1:" + disguised.port(), ALIKE, READER, trust).find("eve",
                            PASSWORD));
        }
    }
}
