package dev.roster.server;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;

/** The main classes of the server as ArchUnit sees them; importing them takes seconds. */
final class ServerClasses {
    static final String ROOT = "dev.roster.server";
    static final JavaClasses SERVER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar")).importPackages(ROOT);

    /** What any package may use. */
    private static final List<String> PLATFORM = List.of("java..", "javax.crypto..", "org.jspecify..", "org.slf4j..",
            "dev.roster.internal", "dev.roster.api.deletion", in("deletion"), in("environment"),
            in("platform"), in("file"));

    private ServerClasses() {}

    static String in(String part) {
        return ROOT + "." + part;
    }

    static String[] platformAnd(String... packages) {
        return Stream.concat(PLATFORM.stream(), Stream.of(packages)).toArray(String[]::new);
    }

    static void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(SERVER);
    }
}
