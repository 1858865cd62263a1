package dev.roster.server;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.roster.server.ServerClasses.ROOT;
import static dev.roster.server.ServerClasses.check;
import static dev.roster.server.ServerClasses.in;
import static dev.roster.server.ServerClasses.platformAnd;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the HTTP API and the foreign protocols may depend on. {@link ArchitectureTest} runs these rules. */
interface EdgeRules {
    List<String> FEATURES = List.of("kv", "registry", "config", "coordination");

    @Test
    default void theWebKnowsOfTheStoreOnlyWhyItRefused() {
        DescribedPredicate<JavaClass> facts = describe("refusals of the store and what they carry",
                type -> type.getPackageName().equals(in("store")) && (type.isAssignableTo(RuntimeException.class)
                        || Set.of("Revision", "LeaseId").contains(type.getSimpleName())));
        check(classes().that().resideInAnyPackage(in("web.."), in("problem"), in("admission")).should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(platformAnd(in("web.."), in("problem"), in("admission"), in("argument"),
                                in("security.."), in("cpu"),
                                "dev.roster.api..",
                                "org.springframework..", "jakarta.servlet..", "com.github.benmanes.caffeine..",
                                "tools.jackson..",
                                "com.fasterxml.jackson.annotation..",
                                "io.micrometer.core..")).or(facts)
                                .or(describe("exceptions of features",
                                        type -> FEATURES.contains(featureOf(type))
                                                && type.isAssignableTo(Exception.class))))
                .because("shared plumbing that knew a feature would have to change with it"));
    }

    private static String featureOf(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT + ".") ? name.substring(ROOT.length() + 1).split("\\.")[0] : "";
    }

    @Test
    default void edgesDoNotKnowTheStore() {
        check(noClasses().that().resideInAnyPackage(in("api.."), in("protocol..")).and()
                .resideOutsideOfPackages(in("api.kv"), in("api.watch"), in("api.wire"), in("protocol.etcd.."))
                .should().dependOnClassesThat().resideInAPackage(in("store.."))
                .because("features speak in their own words; only for raw keys these are the values of the store"));
    }

    @Test
    default void edgesOfKeysKnowOfTheStoreOnlyItsValues() {
        Set<String> values = Set.of("Key", "Value", "KeyRange", "KeyValue", "KeyEvent", "KeyQuery", "Compare", "Txn",
                "Operation",
                "OperationResult", "CommandResult", "Revision", "LeaseId", "Lease", "StoreException");
        DescribedPredicate<JavaClass> ofKeys = describe("values in which the feature kv speaks", type -> values
                .contains(type.getBaseComponentType().getName().replace(in("store."), "").replaceFirst("\\$.*", "")));
        check(noClasses().that().resideInAnyPackage(in("api.."), in("protocol..")).should()
                .dependOnClassesThat(resideInAPackage(in("store..")).and(not(ofKeys)))
                .because("an edge that wrote keys would go around access checks, limits and audit"));
    }

    @Test
    default void edgesDoNotKnowOneAnother() {
        check(slices().matching(ROOT + ".api.(*)..").should().notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), resideInAPackage(in("api.wire")))
                .because("each feature's requests and responses change with it; only how records are made is shared"));
        check(slices().matching(ROOT + ".protocol.(*)..").should().notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(),
                        resideInAnyPackage(in("protocol.port"), in("protocol.plugin")))
                .because("each facade stands alone and can be switched off"));
    }

    @Test
    default void theGroundOfProtocolsKnowsNoneOfThemAndNoFeature() {
        check(classes().that().resideInAPackage(in("protocol")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("protocol"), in("argument"), in("cluster"), in("security"), in("problem"),
                                in("admission"), in("inventory"),
                                "io.micrometer.core.."))
                .because("who gets in is decided alike for every protocol and every transport"));
        check(classes().that().resideInAPackage(in("protocol.port")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("protocol"), in("protocol.port"), in("security"), in("problem"), in("admission"),
                                "io.micrometer.core..",
                                "io.grpc..", "io.netty..", "javax.net.ssl.."))
                .because("a port carries bytes, whatever they mean"));
    }

    @Test
    default void protocolsUseSpringOnlyToPlugIn() {
        check(noClasses().that().resideInAPackage(in("protocol..")).and().resideOutsideOfPackage(in("protocol.plugin"))
                .and().haveNameNotMatching(".*(Configuration|Properties)").should().dependOnClassesThat()
                .resideInAnyPackage("org.springframework.context..", "org.springframework.beans..",
                        "org.springframework.boot.context..", "org.springframework.stereotype..")
                .because("handlers are plain objects, and the server scans only the classes named *Configuration"));
    }

    @Test
    default void protocolsLeaveConnectionsToThePort() {
        check(noClasses().that().resideInAPackage(in("protocol..")).and().resideOutsideOfPackage(in("protocol.port"))
                .should()
                .dependOnClassesThat().resideInAnyPackage("io.netty.channel..", "io.grpc.netty..")
                .because("bytes that go around the port are not counted, and so not bounded"));
    }

    @Test
    default void whatLiesBelowTheServletsKnowsNoFeatureAndNoEdgeKnowsIt() {
        check(classes().that().resideInAPackage(in("jetty")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("jetty"), in("web"), in("problem"), in("admission"), "org.eclipse.jetty..",
                                "javax.net.ssl..", "io.micrometer.core.."))
                .because("it carries requests, whatever they mean"));
        check(noClasses().that().resideOutsideOfPackages(in("jetty"), in("boot")).should().dependOnClassesThat()
                .resideInAPackage(in("jetty")).because("no edge depends on which server carries it"));
    }

    @Test
    default void onlyEdgesKnowHttp() {
        check(noClasses().that(not(resideInAnyPackage(in("web.."), in("api.."), in("protocol..")))).should()
                .dependOnClassesThat().resideInAnyPackage("org.springframework.web..", "org.springframework.http..")
                .because("what the server does is the same through every protocol"));
    }

    @Test
    default void belowTheEdgesNobodyKnowsSpring() {
        check(noClasses()
                .that(not(resideInAnyPackage(in("web.."), in("api.."), in("protocol.."), in("boot.."), in("lifecycle"),
                        in("cli"), in("doctor"), in("trust"), in("settings"), in("distribution"), in("config.spring"),
                        in("identity"))))
                .should().dependOnClassesThat().resideInAPackage("org.springframework..")
                .because("core and features are plain objects, made by the composition root and by tests alike;"
                        + " what applications make of configuration is asked of Spring Boot in one place"));
    }
}
