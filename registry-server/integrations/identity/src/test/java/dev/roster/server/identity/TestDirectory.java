package dev.roster.server.identity;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPInterface;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldif.LDIFException;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A directory in memory, under {@code dc=example,dc=org}: {@code eve} is in the groups {@code Platform} and
 * {@code Ops Team}, {@code ann} in none. The entry {@code cn=reader} may search. Like Active Directory it accepts binds
 * by user principal name and as {@code EXAMPLE\name}. Unlike it, it has no schema, access control or in-chain matching
 * rule, and does not derive {@code memberOf}.
 */
final class TestDirectory implements AutoCloseable {
    static final String PASSWORD = "correct horse battery";
    static final String BASE = "dc=example,dc=org";
    static final int SIZE_LIMIT = 50;

    /** The names of all binds. */
    final List<String> binds = new CopyOnWriteArrayList<>();

    /** Names whose binds get code 19, as a locked account does in 389 Directory Server. */
    final Set<String> locked = ConcurrentHashMap.newKeySet();

    private final InMemoryDirectoryServer server;

    /** Starts it. */
    TestDirectory(@Nullable SSLContext tls) throws LDAPException {
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setMaxSizeLimit(SIZE_LIMIT);
        config.addAdditionalBindCredentials("cn=reader", PASSWORD);
        config.setListenerConfigs(tls == null
                ? InMemoryListenerConfig.createLDAPConfig("test", InetAddress.getLoopbackAddress(), 0, null)
                : InMemoryListenerConfig.createLDAPSConfig("test", InetAddress.getLoopbackAddress(), 0,
                        tls.getServerSocketFactory(), null));
        config.addInMemoryOperationInterceptor(new PrincipalNames());
        this.server = new InMemoryDirectoryServer(config);
        add(BASE, "objectClass: domain", "dc: example");
        add("ou=people," + BASE, "objectClass: organizationalUnit", "ou: people");
        add("ou=groups," + BASE, "objectClass: organizationalUnit", "ou: groups");
        person("eve", "memberOf: cn=Platform,ou=groups," + BASE);
        person("ann", "description: in no group");
        add("cn=Platform,ou=groups," + BASE, "objectClass: groupOfNames", "cn: Platform",
                "member: uid=eve,ou=people," + BASE);
        add("cn=Ops Team,ou=groups," + BASE, "objectClass: groupOfNames", "cn: Ops Team",
                "member: uid=eve,ou=people," + BASE);
        server.startListening();
    }

    /** Resolves a name as Active Directory does: an explicit user principal name comes before an account name. */
    private final class PrincipalNames extends InMemoryOperationInterceptor {
        @Override
        public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest request) throws LDAPException {
            String name = request.getRequest().getBindDN();
            binds.add(name);
            if (locked.contains(name)) {
                throw new LDAPException(ResultCode.CONSTRAINT_VIOLATION, "Too many failed binds");
            }
            if (name.isEmpty() || name.contains("=")) {
                return;
            }
            String account = name.replaceFirst("^example\\\\|@example\\.org$", "");
            for (Filter filter : List.of(Filter.createEqualityFilter("userPrincipalName", name),
                    Filter.createEqualityFilter("sAMAccountName", account))) {
                Entry found = server.searchForEntry(BASE, SearchScope.SUB, filter);
                if (found != null) {
                    request.setRequest(
                            new SimpleBindRequest(found.getDN(), request.getRequest().getPassword().stringValue()));
                    return;
                }
            }
            throw new LDAPException(ResultCode.INVALID_CREDENTIALS);
        }
    }

    private void person(String name, String more) throws LDAPException {
        add("uid=" + name + ",ou=people," + BASE, "objectClass: user", "uid: " + name,
                "sAMAccountName: " + name.toUpperCase(Locale.ROOT), "userPrincipalName: " + name + "@example.org",
                "userPassword: " + PASSWORD, more);
    }

    void add(String entry, String... lines) throws LDAPException {
        String[] all = new String[lines.length + 1];
        all[0] = "dn: " + entry;
        System.arraycopy(lines, 0, all, 1, lines.length);
        try {
            server.add(new Entry(all));
        } catch (LDIFException e) {
            throw new IllegalArgumentException(e);
        }
    }

    LDAPInterface entries() {
        return server;
    }

    int port() {
        return server.getListenPort();
    }

    /** Stops it; it can be started again on the same port. */
    void stop() {
        server.shutDown(true);
    }

    void start() throws LDAPException {
        server.startListening();
    }

    @Override
    public void close() {
        stop();
    }
}
