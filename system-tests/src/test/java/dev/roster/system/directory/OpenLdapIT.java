package dev.roster.system.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class OpenLdapIT extends DirectoryRecipe<OpenLdap> {

    @Override
    OpenLdap newDirectory(Path folder) {
        return new OpenLdap(folder);
    }

    @Override
    String idAttribute() {
        return "entryUUID";
    }

    @Override
    String heading() {
        return "OpenLDAP";
    }

    /** {@code memberUid} is case-sensitive, and Roster passes on the typed name in lower case. */
    @Test
    void findsPosixGroupsByTheUidOfTheEntry() throws Exception {
        directory.addUser("Paul", "Paul", "Staff");
        String group = directory.add("cn=unix,ou=groups," + DirectoryServer.BASE, "objectClass: posixGroup",
                "gidNumber: 5000", "memberUid: Paul");
        directory.modify(platform, "add", "member", group);

        assertThat(identity("paul")).isEqualTo("paul@ldap admin");
    }
}
