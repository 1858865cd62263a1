package dev.roster.server.identity;

import static dev.roster.server.identity.TestDirectory.BASE;
import static dev.roster.server.identity.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.UserName;
import java.util.Optional;
import java.util.SortedSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Looking a user up again without the password. */
class DirectoryLookupTest {

    private static final String EVE = "uid=eve,ou=people," + BASE;

    @AutoClose
    private final TestDirectory ldap;
    private final LdapSetup setup;
    private final LdapDirectory directory;
    private final Person eve;

    DirectoryLookupTest() throws LDAPException {
        ldap = new TestDirectory(null);
        setup = new LdapSetup(ldap).set("base", BASE).set("groups-base", "ou=groups").set("people-filter",
                "(&(uid={0})(!(employeeType=former)))");
        directory = setup.build();
        eve = directory.find("eve", PASSWORD).orElseThrow();
    }

    private Optional<SortedSet<UserName>> lookUp() {
        return directory.lookUp(eve.name(), eve.origin()).map(Person::groups);
    }

    @Test
    void followsTheEntryAndNotItsName() throws LDAPException {
        assertThat(directory.lookUp("eve", null).map(Person::groups)).isEqualTo(lookUp()).contains(eve.groups());

        ldap.entries().modifyDN(EVE, "uid=Eve Smith", true);
        ldap.add(EVE, "uid: eve");
        assertThat(directory.lookUp("eve", eve.origin())).map(Person::name).contains("eve smith");
        assertThat(directory.find("eve smith", PASSWORD).orElseThrow().origin().subject())
                .isEqualTo(eve.origin().subject());

        ldap.entries().delete("uid=Eve Smith,ou=people," + BASE);
        assertThat(lookUp()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"employeeType, former, false", "userAccountControl, 514, false", "userAccountControl, 512, true",
            "accountExpires, 116444736000000000, false", "accountExpires, 9223372036854775807, true",
            "accountExpires, 0, true",
            "pwdAccountLockedTime, 000001010000Z, false", "pwdAccountLockedTime, 20260101000000Z, true",
            "nsAccountLock, TRUE, false"})
    void aDisabledAccountHasLeft(String attribute, String value, boolean present) throws LDAPException {
        ldap.entries().modify(EVE, new Modification(ModificationType.REPLACE, attribute, value));

        assertThat(lookUp().isPresent()).isEqualTo(present);
        assertThat(directory.find("eve", PASSWORD).isPresent()).isEqualTo(present);
    }

    @Test
    void aDirectoryThatShowsNobodyIsInAnOutage() throws LDAPException {
        ldap.entries().delete(EVE);
        ldap.entries().delete("uid=ann,ou=people," + BASE);

        assertThatThrownBy(this::lookUp).isInstanceOf(ProviderAwayException.class);
    }

    @Test
    void anOutageIsNoDeparture() {
        ldap.stop();

        assertThatThrownBy(this::lookUp).isInstanceOf(ProviderAwayException.class);
    }

    @Test
    void findsMoreGroupsThanOneSearchReturnsAndAppliesEveryRule() throws LDAPException {
        for (int i = 0; i < 2 * TestDirectory.SIZE_LIMIT; i++) {
            ldap.add("cn=g" + i + ",ou=groups," + BASE, "cn: g" + i, "member: " + EVE);
        }

        assertThat(lookUp().orElseThrow()).hasSize(2 * TestDirectory.SIZE_LIMIT + 1);
        assertThat(setup.rules("Ops Team=platform", "Ops Team=admins").groupsOf("eve")).containsExactly("admins",
                "platform");
    }
}
