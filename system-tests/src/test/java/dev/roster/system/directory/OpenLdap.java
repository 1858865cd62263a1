package dev.roster.system.directory;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Debian's OpenLDAP. Only the recipe's reader may search, and the password policy overlay locks accounts. */
public final class OpenLdap extends DirectoryServer {
    private static final String ADMIN = "cn=admin," + BASE;
    private static final String READER = "cn=roster,ou=services," + BASE;

    public OpenLdap(Path folder) {
        super(folder, "127.0.0.1", FreePorts.next(), ADMIN);
    }

    @Override
    List<String> prepare() throws IOException, InterruptedException {
        String slapd = Tools.require("slapd").toString();
        Files.writeString(folder.resolve("slapd.conf"), """
                include /etc/ldap/schema/core.schema
                include /etc/ldap/schema/cosine.schema
                include /etc/ldap/schema/inetorgperson.schema
                include /etc/ldap/schema/nis.schema
                modulepath /usr/lib/ldap
                moduleload back_mdb
                moduleload ppolicy
                TLSCertificateFile %s
                TLSCertificateKeyFile %s
                database mdb
                directory %s
                dbnosync
                suffix %s
                rootdn %s
                rootpw %s
                access to attrs=userPassword by anonymous auth
                access to * by dn.exact=%s read
                overlay ppolicy
                ppolicy_default cn=policy,%4$s
                """.formatted(certificate(), key(), folder, BASE, ADMIN, PASSWORD, READER));
        Files.writeString(folder.resolve("first.ldif"), """
                dn: %1$s
                objectClass: domain
                dc: example

                dn: cn=policy,%1$s
                objectClass: device
                objectClass: pwdPolicy
                cn: policy
                pwdAttribute: userPassword
                pwdLockout: TRUE

                dn: ou=services,%1$s
                objectClass: organizationalUnit
                ou: services
                """.formatted(BASE));
        run(slapd, "-T", "add", "-f", "slapd.conf", "-l", "first.ldif");
        return List.of(slapd, "-d", "none", "-f", "slapd.conf", "-h", url());
    }

    @Override
    void addReader() throws IOException, InterruptedException {
        add(READER, "objectClass: person", "sn: roster", "userPassword: " + PASSWORD);
    }

    @Override
    public String addUser(String account, String commonName, String unit) throws IOException, InterruptedException {
        return add("cn=" + commonName + ",ou=" + unit + "," + BASE, "objectClass: inetOrgPerson", "sn: " + account,
                "uid: " + account, "userPassword: " + PASSWORD);
    }

    @Override
    public String addGroup(String name, String unit, String... members) throws IOException, InterruptedException {
        return add("cn=" + name + ",ou=" + unit + "," + BASE, "objectClass: groupOfNames",
                Stream.of(members).map(member -> "member: " + member).collect(Collectors.joining("\n")));
    }

    @Override
    void rename(String user, String account, String group) throws IOException, InterruptedException {
        // Without the overlay refint, groups do not follow a member's DN.
        modify(group, "add", "member", "cn=" + account + user.substring(user.indexOf(',')));
        modify(move(user, account), "replace", "uid", account);
        modify(group, "delete", "member", user);
    }

    @Override
    void disable(String user) throws IOException, InterruptedException {
        modify(user, "add", "pwdAccountLockedTime", "000001010000Z");
    }
}
