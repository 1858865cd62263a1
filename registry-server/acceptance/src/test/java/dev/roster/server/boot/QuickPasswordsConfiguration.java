package dev.roster.server.boot;

import dev.roster.server.security.PasswordHasher;
import java.security.SecureRandom;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/**
 * Found by every server that runs inside these tests. They make hundreds of users, and a real hash takes a second on their JVM.
 * {@code PasswordHasherTest} and the servers of integration tests pay the real price.
 */
@Configuration(proxyBeanMethods = false)
class QuickPasswordsConfiguration {

    @Bean
    @Primary
    PasswordHasher quickPasswordHasher(SecureRandom random) {
        return new PasswordHasher(random, 2_000);
    }
}
