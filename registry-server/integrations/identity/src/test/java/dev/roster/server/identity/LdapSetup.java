package dev.roster.server.identity;

import dev.roster.server.fixture.MovableClock;
import dev.roster.server.identity.DirectorySettings.Reader;
import dev.roster.server.identity.DirectorySettings.Search;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.security.UserName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Builds a directory client from settings that are named like the properties. */
final class LdapSetup {
    static final Duration LIFETIME = Duration.ofMinutes(10);

    final MovableClock clock = new MovableClock();
    private final Map<String, String> values = new HashMap<>();
    private List<GroupRule> rules = List.of();

    LdapSetup(TestDirectory directory) {
        set("urls", "ldap://127.0.0.1:" + directory.port());
    }

    LdapSetup set(String property, String value) {
        values.put(property, value);
        return this;
    }

    LdapSetup rules(String... texts) {
        rules = Stream.of(texts).map(GroupRule::valueOf).toList();
        return this;
    }

    LdapDirectory build() {
        return build(null);
    }

    /** The timeouts are long, so that a busy machine does not pass for an unavailable directory. */
    LdapDirectory build(@Nullable SSLSocketFactory tls) {
        return new LdapDirectory(settings(), tls, Duration.ofMinutes(1), Duration.ofMinutes(1),
                new RejectedSignIns(null, clock), clock,
                new SimpleMeterRegistry());
    }

    DirectorySettings settings() {
        String password = values.get("reader-password");
        return new DirectorySettings("corp", List.of(values.getOrDefault("urls", "").split(" ")),
                values.get("base"), values.get("domain"), password == null ? null : new Reader("cn=reader", password),
                new Search(values.get("people-base"), values.get("people-filter")),
                new Search(values.get("groups-base"), values.get("groups-filter")), values.containsKey("nested-groups"),
                values.get("name-attribute"), GroupNames.of(rules), LIFETIME);
    }

    /** Signs in with the common password, which must succeed, and returns the Roster groups. */
    List<String> groupsOf(String name) {
        return build().find(name, TestDirectory.PASSWORD).orElseThrow().groups().stream().map(UserName::value).toList();
    }
}
