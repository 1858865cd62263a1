package dev.roster.server.console;

import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.Quota;
import dev.roster.api.security.Role;
import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.console.browser.Browser;
import dev.roster.console.layout.Moments;
import dev.roster.server.boot.RosterServer;
import dev.roster.server.security.PasswordHasher;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * Pages about users, groups and tokens, which belong to no namespace, so their tests cannot use the server of
 * {@link ConsoleTest}. They share another real one, which before each test has only the users admin, mira (editor) and
 * reader, and no grants or applications in the namespaces shop, stock and tools.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, useMainMethod = UseMainMethod.ALWAYS)
@ContextConfiguration(classes = RosterServer.class)
@Import(AdministrationTest.Adjustments.class)
abstract class AdministrationTest {
    static final String PASSWORD = "correct horse battery";
    static final PageRequest ALL = new PageRequest(null, 1000, null);

    private static final Map<String, Runnable> INTERFERENCES = new ConcurrentHashMap<>();

    /** Nobody has signed in yet. */
    Browser browser;
    RosterClient admin;

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void configure(DynamicPropertyRegistry registry) throws IOException {
        Path data = Files.createTempDirectory("roster-administration-test");
        Path password = Files.writeString(data.resolve("password"), PASSWORD);
        registry.add("roster.data-dir", data.resolve("data")::toString);
        registry.add("roster.security.admin-password-file", password::toString);
    }

    @BeforeEach
    void reset() {
        INTERFERENCES.clear();
        browser = newBrowser();
        admin = RosterClient.builder().addresses(List.of(URI.create("http://127.0.0.1:" + port)))
                .credentials(() -> Credentials.user("admin", PASSWORD)).retryFor(Duration.ofSeconds(30)).build();
        admin.grants().groups(ALL).items().forEach(group -> admin.grants().deleteGroup(group.name()));
        admin.security().users(ALL).items().stream().filter(user -> !user.name().equals("admin"))
                .forEach(user -> admin.security().deleteUser(user.name()));
        for (String namespace : List.of("shop", "stock", "tools")) {
            admin.api().tell(ApiCall.put("/environments/{name}", namespace).body(EnvironmentSettings.NONE));
            admin.grants().applications(namespace, ALL).items()
                    .forEach(application -> admin.grants().deleteApplicationInUse(namespace, application.name()));
            admin.grants().putQuota(namespace, new Quota(null, null, null, null));
        }
        admin.security().tokens(ALL).items().forEach(token -> admin.security().revokeToken(token.id()));
        addUser("mira", Role.EDITOR);
        addUser("reader", Role.READER);
    }

    @AfterEach
    void close() {
        admin.close();
    }

    final Browser newBrowser() {
        return new Browser(port);
    }

    final void addUser(String name, Role role) {
        admin.security().putUser(name, new UserRequest(role, PASSWORD));
    }

    final void putGrants(String namespace, String holder, List<Grant> grants) {
        admin.grants().putGrants(namespace, holder, new GrantsRequest(grants, null));
    }

    /** Runs an event once, just before a request such as {@code PUT /api/v1/groups/a}, as if another user were faster. */
    static void before(String request, Runnable event) {
        INTERFERENCES.put(request, event);
    }

    /** Hashes passwords cheaply, and sets the pages' clock ahead, so that what a test creates is "3 minutes ago". */
    @TestConfiguration(proxyBeanMethods = false)
    static class Adjustments {
        @Bean
        static BeanPostProcessor replacements(ApplicationContext context) {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return switch (bean) {
                        case PasswordHasher _ -> new PasswordHasher(new SecureRandom(), 1);
                        case Moments _ -> new Moments(context, () -> Instant.now().plusSeconds(180));
                        default -> bean;
                    };
                }
            };
        }

        @Bean
        Filter interferences() {
            return (request, response, chain) -> {
                HttpServletRequest http = (HttpServletRequest) request;
                Optional.ofNullable(INTERFERENCES.remove(http.getMethod() + " " + http.getServletPath()))
                        .ifPresent(Runnable::run);
                chain.doFilter(request, response);
            };
        }
    }
}
