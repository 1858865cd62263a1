package dev.roster.server;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_FIELD_INJECTION;
import static dev.roster.server.ServerClasses.ROOT;
import static dev.roster.server.ServerClasses.SERVER;
import static dev.roster.server.ServerClasses.check;
import static dev.roster.server.ServerClasses.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaPackage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Conventions for all classes of the server. {@link ArchitectureTest} runs them. */
interface CodeConventions {

    @Test
    default void everyPackageIsNullMarked() {
        List<String> unmarked = new ArrayList<>();
        SERVER.getPackage(ROOT).traversePackageTree(_ -> true, (JavaPackage found) -> {
            if (!found.getClasses().isEmpty() && !found.isAnnotatedWith(NullMarked.class)) {
                unmarked.add(found.getName());
            }
        });

        assertThat(unmarked).as("packages without @NullMarked in their package-info, which is not inherited").isEmpty();
    }

    @Test
    default void nothingIsInjectedIntoFields() {
        check(NO_CLASSES_SHOULD_USE_FIELD_INJECTION
                .because("an object must be complete when its constructor returns"));
    }

    @Test
    default void namesSayWhatAClassIs() {
        check(noClasses().should().haveSimpleNameEndingWith("Utils").orShould().haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Helper").orShould().haveSimpleNameEndingWith("Constants").orShould()
                .haveSimpleNameEndingWith("Manager").orShould().haveSimpleNameEndingWith("Misc")
                .because("such a name has room for anything, and is given when nobody knew what belongs together"));
    }
}
