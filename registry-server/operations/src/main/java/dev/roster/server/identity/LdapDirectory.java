package dev.roster.server.identity;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.Directory;
import dev.roster.server.security.ExternalIdentity.Person;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.ldap.core.DirContextAdapter;
import org.springframework.ldap.core.DirContextOperations;
import org.springframework.security.authentication.InternalAuthenticationServiceException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.ldap.DefaultSpringSecurityContextSource;
import org.springframework.security.ldap.authentication.AbstractLdapAuthenticationProvider;
import org.springframework.security.ldap.authentication.BindAuthenticator;
import org.springframework.security.ldap.authentication.LdapAuthenticationProvider;
import org.springframework.security.ldap.authentication.ad.ActiveDirectoryLdapAuthenticationProvider;
import org.springframework.security.ldap.search.FilterBasedLdapUserSearch;
import org.springframework.security.ldap.userdetails.DefaultLdapAuthoritiesPopulator;
import org.springframework.security.ldap.userdetails.UserDetailsContextMapper;

/** An LDAP directory. Passwords are checked by binding as the user. Thread-safe. */
public final class LdapDirectory implements Directory {
    private static final Logger log = LoggerFactory.getLogger(LdapDirectory.class);
    private static final String CONNECT_MILLIS = "2000";
    private static final String READ_MILLIS = "3000";
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final DirectorySettings settings;
    private final AbstractLdapAuthenticationProvider provider;
    private final InstantSource clock;
    private final Timer answered;
    private final Timer failed;

    /** Creates the client without connecting. */
    public LdapDirectory(DirectorySettings settings, InstantSource clock, MeterRegistry meters) {
        this.settings = settings;
        this.clock = clock;
        this.provider = settings.domain() == null ? general(settings) : active(settings, settings.domain());
        provider.setUserDetailsContextMapper(new NameMapper(settings.nameAttribute()));
        this.answered = timer(meters, "answered");
        this.failed = timer(meters, "away");
    }

    private Timer timer(MeterRegistry meters, String outcome) {
        return Timer.builder("roster.provider.directory").tag("provider", settings.name()).tag("outcome", outcome)
                .description("How long the directory took to check a password, or to be given up").register(meters);
    }

    private static Map<String, Object> environment(DirectorySettings settings) {
        Map<String, Object> environment = new HashMap<>(Map.of("com.sun.jndi.ldap.connect.timeout", CONNECT_MILLIS,
                "com.sun.jndi.ldap.read.timeout", READ_MILLIS));
        if (settings.tls() != null) {
            DirectorySockets.trust(settings.tls());
            environment.put("java.naming.ldap.factory.socket", DirectorySockets.class.getName());
        }
        return environment;
    }

    private static AbstractLdapAuthenticationProvider general(DirectorySettings settings) {
        DefaultSpringSecurityContextSource source = new DefaultSpringSecurityContextSource(settings.urls(),
                settings.base());
        source.setBaseEnvironmentProperties(environment(settings));
        source.setPooled(false);
        DirectorySettings.Reader reader = settings.reader();
        if (reader == null) {
            source.setAnonymousReadOnly(true);
        } else {
            source.setUserDn(reader.dn());
            source.setPassword(reader.password());
        }
        source.afterPropertiesSet();
        BindAuthenticator authenticator = new BindAuthenticator(source);
        authenticator.setUserSearch(
                new FilterBasedLdapUserSearch(settings.people().base(), settings.people().filter(), source));
        DefaultLdapAuthoritiesPopulator groups = new DefaultLdapAuthoritiesPopulator(source, settings.groups().base());
        groups.setGroupSearchFilter(settings.groups().filter());
        groups.setSearchSubtree(true);
        groups.setRolePrefix("");
        groups.setConvertToUpperCase(false);
        groups.setIgnorePartialResultException(true);
        return new LdapAuthenticationProvider(authenticator, groups);
    }

    private static AbstractLdapAuthenticationProvider active(DirectorySettings settings, String domain) {
        ActiveDirectoryLdapAuthenticationProvider active = settings.base().isEmpty()
                ? new ActiveDirectoryLdapAuthenticationProvider(domain, String.join(" ", settings.urls()))
                : new ActiveDirectoryLdapAuthenticationProvider(domain, String.join(" ", settings.urls()),
                        settings.base());
        active.setSearchFilter(settings.people().filter());
        active.setContextEnvironmentProperties(environment(settings));
        return active;
    }

    /** Uses the directory's name for the user instead of the typed one, which has several forms. */
    private record NameMapper(String attribute) implements UserDetailsContextMapper {

        @Override
        public UserDetails mapUserFromContext(DirContextOperations entry, String typed,
                Collection<? extends GrantedAuthority> groups) {
            String name = Objects.requireNonNullElse(entry.getStringAttribute(attribute), "");
            return new User(name.isEmpty() ? "(none)" : name.toLowerCase(Locale.ROOT), "", groups);
        }

        @Override
        public void mapUserToContext(UserDetails user, DirContextAdapter entry) {
            throw new UnsupportedOperationException("nothing is written to the directory");
        }
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public Optional<Person> find(String name, String password) {
        long begin = System.nanoTime();
        try {
            Authentication user = provider
                    .authenticate(UsernamePasswordAuthenticationToken.unauthenticated(name, password));
            answered.record(Duration.ofNanos(System.nanoTime() - begin));
            // Use the principal: Spring Security adds the login method to the authentication's authorities.
            return user != null && user.getPrincipal() instanceof UserDetails entry
                    ? Optional.of(person(entry))
                    : Optional.empty();
        } catch (InternalAuthenticationServiceException e) {
            failed.record(Duration.ofNanos(System.nanoTime() - begin));
            log.warn("The directory {} does not answer: {}", settings.name(), e.getMessage());
            throw new ProviderAwayException(settings.name(), RETRY);
        } catch (AuthenticationException e) {
            answered.record(Duration.ofNanos(System.nanoTime() - begin));
            log.debug("The directory {} lets nobody in: {}", settings.name(), e.getMessage());
            return Optional.empty();
        } catch (IncorrectResultSizeDataAccessException | InvalidArgumentException e) {
            log.warn("Somebody of the directory {} cannot be let in: {}", settings.name(), e.getMessage());
            return Optional.empty();
        }
    }

    /** Directory group names are case-insensitive, so the lower-case form is mapped too. */
    private Person person(UserDetails user) {
        return new Person(settings.name(), user.getUsername(),
                settings.names().translate(user.getAuthorities().stream().map(GrantedAuthority::getAuthority)
                        .filter(Objects::nonNull).flatMap(name -> Stream.of(name, name.toLowerCase(Locale.ROOT)))
                        .toList()),
                clock.instant().plus(settings.lifetime()));
    }
}
