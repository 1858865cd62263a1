package dev.roster.system.directory;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Debian's Samba as the domain controller of {@code example.org}, or {@code EXAMPLE}. It runs only its LDAP service.
 * The ports are fixed, so it needs root, and takes a loopback address of its own.
 */
final class Samba extends DirectoryServer {
    private static final int NORMAL_ACCOUNT = 0x200;
    private static final int DISABLED = 0x2;

    Samba(Path folder) {
        super(folder, loopback(FreePorts.next()), 636, "Administrator@example.org");
    }

    private static String loopback(int unique) {
        return "127." + (unique >> 8) + "." + (unique & 0xff) + ".1";
    }

    @Override
    List<String> prepare() throws IOException, InterruptedException {
        String samba = Tools.require("samba").toString();
        assumeTrue("root".equals(System.getProperty("user.name")), "SKIPPED: Samba's domain controller needs root");
        Path configuration = folder.resolve("etc/smb.conf");
        List<String> provision = new ArrayList<>(List.of(Tools.require("samba-tool").toString(), "domain", "provision",
                "--targetdir=" + folder, "--configfile=/dev/null", "--realm=EXAMPLE.ORG", "--domain=EXAMPLE",
                "--server-role=dc", "--dns-backend=NONE", "--host-name=dc1", "--host-ip=" + host,
                "--adminpass=" + PASSWORD));
        // xattr_tdb keeps the ACLs of the domain's share in a file, since containers may not set security attributes.
        Stream.of("server services=ldap", "interfaces=" + host + "/8", "bind interfaces only=yes",
                "vfs objects=dfs_samba4 acl_xattr xattr_tdb", "tls keyfile=" + key(), "tls certfile=" + certificate(),
                "tls cafile=" + certificate(), "pid directory=" + folder, "ncalrpc dir=" + folder.resolve("rpc"),
                "log file=" + folder.resolve("samba.log")).forEach(option -> provision.add("--option=" + option));
        run(provision.toArray(String[]::new));
        return List.of(samba, "--interactive", "--model=single", "--configfile=" + configuration);
    }

    @Override
    void addReader() throws IOException, InterruptedException {
        add("ou=Services," + BASE, "objectClass: organizationalUnit");
        addUser("roster", "roster", "Services");
    }

    @Override
    String addUser(String account, String commonName, String unit) throws IOException, InterruptedException {
        return addUser(account, commonName, unit, account + "@example.org", PASSWORD);
    }

    String addUser(String account, String commonName, String unit, String upn, String password)
            throws IOException, InterruptedException {
        byte[] quoted = ('"' + password + '"').getBytes(StandardCharsets.UTF_16LE);
        return add("cn=" + commonName + ",ou=" + unit + "," + BASE, "objectClass: user", "sAMAccountName: " + account,
                "userPrincipalName: " + upn, "userAccountControl: " + NORMAL_ACCOUNT,
                "unicodePwd:: " + Base64.getEncoder().encodeToString(quoted));
    }

    @Override
    String addGroup(String name, String unit, String... members) throws IOException, InterruptedException {
        return add("cn=" + name + ",ou=" + unit + "," + BASE, "objectClass: group",
                "sAMAccountName: " + name + "-" + unit,
                Stream.of(members).map(member -> "member: " + member).collect(Collectors.joining("\n")));
    }

    @Override
    void rename(String user, String account, String group) throws IOException, InterruptedException {
        String moved = move(user, account);
        modify(moved, "replace", "sAMAccountName", account);
        modify(moved, "replace", "userPrincipalName", account + "@example.org");
    }

    @Override
    void disable(String user) throws IOException, InterruptedException {
        modify(user, "replace", "userAccountControl", String.valueOf(NORMAL_ACCOUNT | DISABLED));
    }
}
