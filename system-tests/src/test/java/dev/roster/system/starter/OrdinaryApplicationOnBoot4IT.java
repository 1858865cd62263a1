package dev.roster.system.starter;

import org.junit.jupiter.api.Tag;

/** {@link OrdinaryApplicationContract} on Spring Boot 4.2. */
@Tag("e2e")
class OrdinaryApplicationOnBoot4IT extends OrdinaryApplicationContract {

    OrdinaryApplicationOnBoot4IT() {
        super(BootLine.BOOT_4_2);
    }
}
