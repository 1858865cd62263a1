package dev.roster.server;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_FIELD_INJECTION;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who may know whom in the server, and why. What the store itself must not do is in {@code store.StorePurityTest}. A package
 * that is not there yet keeps every rule.
 */
@Execution(ExecutionMode.CONCURRENT)
class ArchitectureTest {
    private static final String ROOT = "dev.roster.server";
    private static final JavaClasses SERVER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar")).importPackages(ROOT);

    /** What any package may use. */
    private static final List<String> PLATFORM = List.of("java..", "javax.crypto..", "org.jspecify..", "org.slf4j..");

    private static final List<String> FEATURES = List.of("kv", "registry", "config", "coordination");

    private static String in(String part) {
        return ROOT + "." + part;
    }

    private static String[] platformAnd(String... packages) {
        return Stream.concat(PLATFORM.stream(), Stream.of(packages)).toArray(String[]::new);
    }

    private static void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(SERVER);
    }

    @Test
    void theStoreUsesNothing() {
        check(classes().that().resideInAPackage(in("store")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("store")))
                .because("the core must be a pure function that every engine can drive and every test can build"));
    }

    @Test
    void theStateMachineKnowsTheStoreAlone() {
        check(classes().that().resideInAPackage(in("store.state")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("store"), in("store.state")))
                .because("every replica must come to the same bytes, whichever engine drives it"));
    }

    @Test
    void onlyEnginesAndWhoeverStartsThemKnowHowTheStoreIsKept() {
        check(noClasses().that().resideOutsideOfPackages(in("store.."), in("boot"), in("cli")).should()
                .dependOnClassesThat()
                .resideInAnyPackage(in("store.state"), in("store.codec"))
                .because("what features may rely on stands in the store's own package"));
    }

    @Test
    void theCodecKnowsTheStoreAlone() {
        check(classes().that().resideInAPackage(in("store.codec")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("store"), in("store.state"), in("store.codec")))
                .because("bytes of the log outlive libraries, so no library has a say in them"));
    }

    @Test
    void theEngineKnowsTheStoreAndAtomix() {
        check(classes().that().resideInAPackage(in("store.raft..")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("store"), in("store.state"), in("store.codec"), in("store.raft.."),
                        "io.atomix..",
                        "io.netty.bootstrap", "io.netty.buffer", "io.netty.channel..", "io.netty.handler.codec",
                        "io.netty.handler.ssl", "io.netty.handler.timeout", "io.netty.util..", "io.micrometer.core.."))
                .because("the engine is replaceable as long as it knows nothing of what is replicated"));
    }

    @Test
    void onlyTheEngineKnowsAtomix() {
        check(noClasses().that().resideOutsideOfPackage(in("store.raft..")).should().dependOnClassesThat()
                .resideInAPackage("io.atomix..")
                .because(
                        "Atomix is unsafe as it is published: what it promises is only true behind the guards of the engine"));
    }

    @Test
    void argumentsKnowNothing() {
        check(classes().that().resideInAPackage(in("argument")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("argument")))
                .because("everybody refuses bad input in the same words, whatever else he may know"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"security", "cluster"})
    void whatFeaturesStandOnKnowsThePublicStoreAlone(String part) {
        check(classes().that().resideInAPackage(in(part + "..")).and().resideOutsideOfPackage(in("cluster.bootstrap"))
                .should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in(part + ".."), in("argument"), in("store"), "io.micrometer.core.."))
                .because("access and readiness are decided below every feature and every edge"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "registry", "config", "coordination"})
    void featuresKnowTheStoreAndSecurityButNotOneAnother(String part) {
        check(classes().that().resideInAPackage(in(part + "..")).and()
                .resideOutsideOfPackages(in("config.format"), in("config.check"), in("config.spring"),
                        in("config.git.jgit"), in("registry.check"), in("registry.index"))
                .should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in(part + ".."), in("store"), in("argument"), in("security"),
                                "io.micrometer.core.."))
                .because("features change for different reasons; what two of them share is said in the store"));
    }

    @Test
    void onlyTheFormatsOfConfigurationKnowParsers() {
        check(classes().that().resideInAPackage(in("config.format")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("config.format"), "org.yaml.snakeyaml..", "tools.jackson.core..",
                        "javax.xml.stream.."))
                .because("what a document may contain is a question of its own, and parsers come and go"));
    }

    @Test
    void oneWordForWhatSpringBootMakesOfConfiguration() {
        check(classes().that().resideInAPackage(in("config.spring")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("config.spring"), in("config.format"), "org.springframework.boot..",
                        "org.springframework.core..", "org.springframework.util.."))
                .because(
                        "documents of others are read by Spring Boot there, away from everything that they could reach"));
        check(noClasses().that().resideInAPackage(in("config.spring")).should()
                .dependOnClassesThat().haveFullyQualifiedName("org.springframework.core.env.StandardEnvironment")
                .orShould().dependOnClassesThat()
                .haveFullyQualifiedName("org.springframework.core.io.DefaultResourceLoader")
                .because("they know variables, system properties and files of the server"));
    }

    @Test
    void onlyTheChecksOfConfigurationKnowSchemas() {
        check(classes().that().resideInAPackage(in("config.check")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("config.check"), in("config.format"), in("store"), in("argument"),
                        in("security"),
                        "com.networknt.schema..", "tools.jackson.databind.."))
                .because("how documents are validated is a question of its own, and validators come and go"));
    }

    @Test
    void onePackageKnowsHowRepositoriesAreReached() {
        check(classes().that().resideInAPackage(in("config.git.jgit")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("config.git.."), in("store"), in("argument"), "javax.net.ssl..",
                        "org.eclipse.jgit..", "org.apache.sshd.."))
                .because("what a commit means for items is decided without knowing how it was fetched"));
    }

    @Test
    void onlyChecksKnowHowInstancesAreCalled() {
        check(classes().that().resideInAPackage(in("registry.check")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("registry"), in("registry.check"), in("store"), in("argument"), in("security"),
                                "io.micrometer.core..", "javax.net.ssl..", "io.grpc..", "io.netty.channel..",
                                "io.netty.handler.ssl.."))
                .because("a check speaks the protocol of the instance, which is no business of the registry"));
    }

    @Test
    void theIndexKnowsTheRegistryAndNoProtocol() {
        check(classes().that().resideInAPackage(in("registry.index")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("registry"), in("registry.index"), in("store"), in("argument"), in("security"),
                                "io.micrometer.core..", "org.pcollections.."))
                .because("all protocols of a member share one decoded copy of the registry"));
    }

    @Test
    void theFeedJoinsFeaturesAndKnowsNoHttp() {
        check(classes().that().resideInAPackage(in("feed")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("feed"), in("store"), in("argument"), in("security"), in("registry"),
                        in("config"),
                        in("config.gray"), in("kv")))
                .because("one stream tells changes of services and configuration, and edges must not know the store"));
    }

    @Test
    void subscribersJoinTheRegistryWithTheClusterAndKnowNoHttp() {
        check(classes().that().resideInAPackage(in("subscriber")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("subscriber"), in("store"), in("argument"), in("security"), in("registry"),
                                in("cluster"), "io.micrometer.core.."))
                .because("who follows a service is known by all members together, which features must not know"));
    }

    @Test
    void theMirrorJoinsZnodesWithTheRegistry() {
        check(classes().that().resideInAPackage(in("curator")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("curator"), in("store"), in("argument"), in("security"),
                        in("registry"), in("kv"), in("kv.znodes"), "io.micrometer.core..", "tools.jackson.."))
                .because("features must not know one another, and edges must not follow the store"));
    }

    @Test
    void federationJoinsFeaturesWithOtherClusters() {
        check(classes().that().resideInAPackage(in("federation")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("federation"), in("store"), in("argument"), in("security"),
                        in("cluster"), in("registry"), in("config.."), "dev.roster.api.federation", "javax.net.ssl..",
                        "io.micrometer.core..", "tools.jackson.."))
                .because("features must not know that there are other data centers, and it is a client of their API"));
    }

    @Test
    void theOverviewJoinsFeaturesAndKnowsNoHttp() {
        check(classes().that().resideInAPackage(in("overview")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("overview"), in("store"), in("argument"), in("security"),
                        in("registry"), in("config.."), in("coordination")))
                .because("people look at all features at once, and features must not know one another"));
    }

    @Test
    void backupsKnowTheClusterAndNoFeature() {
        check(classes().that().resideInAnyPackage(in("backup"), in("backup.schedule")).should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("backup"), in("backup.schedule"), in("cluster"), in("store"), in("security"),
                                "io.micrometer.core.."))
                .because("a backup is the whole state, whatever it means and wherever it goes"));
        check(classes().that().resideInAPackage(in("backup.s3")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("backup.."), "javax.net.ssl..", "javax.xml.stream..",
                        "software.amazon.awssdk.http..", "software.amazon.awssdk.identity.spi.."))
                .because("the SDK only signs: its other parts look for credentials where nobody has put them"));
    }

    @Test
    void notificationsJoinFeaturesWithTheCluster() {
        check(classes().that().resideInAPackage(in("notification")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("notification"), in("store"), in("argument"), in("security"),
                        in("cluster"), in("registry"), in("config.."), "javax.net.ssl..", "tools.jackson..",
                        "io.micrometer.core.."))
                .because("events are read from the history, so that no feature has to know who listens"));
    }

    @Test
    void onlyTracingKnowsOpenTelemetry() {
        check(classes().that().resideInAPackage(in("tracing")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("tracing"), in("store"), in("argument"), in("security"),
                        in("cluster"), in("config.."), "javax.net.ssl..", "org.eclipse.jetty..", "io.opentelemetry..",
                        "io.micrometer.core.."))
                .because("it looks at requests, commits and readers from outside"));
        check(noClasses().that().resideOutsideOfPackage(in("tracing")).should().dependOnClassesThat()
                .resideInAPackage("io.opentelemetry..").because("a server that does not trace loads none of it"));
    }

    @Test
    void outletsOfTheAuditLogKnowSecurityAlone() {
        check(classes().that().resideInAPackage(in("audit.sink")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("audit.sink"), in("security"), in("security.audit"), "javax.net.ssl..",
                                "tools.jackson..", "com.fasterxml.jackson.annotation..", "io.micrometer.core.."))
                .because("what was done is told as it is, by whatever way, and nobody is asked for more"));
    }

    @Test
    void renderingIsAClientLikeAnyOther() {
        check(classes().that().resideInAPackage(in("render")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("render"), in("config.format"), "dev.roster.api..",
                        "dev.roster.client..", "freemarker..", "org.yaml.snakeyaml..", "io.micrometer.core.."))
                .because("it runs on the hosts of other programs, where there is no store"));
    }

    @Test
    void theWebKnowsOfTheStoreOnlyWhyItRefused() {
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
    void heavyWorkKnowsOfTheStoreOnlyHowToWait() {
        check(classes().that().resideInAPackage(in("cpu")).should().onlyDependOnClassesThat(
                resideInAnyPackage(platformAnd(in("cpu"), "io.micrometer.core..")).or(describe("threads that pause",
                        type -> type.getFullName().equals(in("store.PausingThread")))))
                .because("who may compute when is the same question whatever is computed"));
    }

    @Test
    void jobsKnowNoFeatureAndOnlyConfigurationsKnowJobs() {
        check(classes().that().resideInAPackage(in("job")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("job"), in("store"), in("security"), "io.micrometer.core.."))
                .because("scheduling is the same whatever is scheduled"));
        check(noClasses().that().resideOutsideOfPackages(in("job"), in("boot")).and()
                .haveSimpleNameNotEndingWith("Configuration").should().dependOnClassesThat().resideInAPackage(in("job"))
                .because("a feature offers a method, which its tests call without threads"));
    }

    @Test
    void onlyIdentityKnowsHowOthersVouchForPeople() {
        check(classes().that().resideInAPackage(in("identity")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("identity"), in("security"), in("argument"), "com.nimbusds..",
                        "com.github.benmanes.caffeine..", "io.micrometer.core..", "javax.net..",
                        "javax.naming..", "javax.security.auth.x500..",
                        "org.springframework.ldap..", "org.springframework.dao..", "org.springframework.security.."))
                .because("it turns what others say into what security understands, and needs nothing else for that"));
        check(noClasses().that().resideOutsideOfPackage(in("identity")).should().dependOnClassesThat()
                .resideInAnyPackage("com.nimbusds..", "org.springframework.ldap..",
                        "org.springframework.security.ldap..")
                .because("who is let in is decided without knowing how that was found out"));
    }

    @Test
    void edgesDoNotKnowTheStore() {
        check(noClasses().that().resideInAnyPackage(in("api.."), in("protocol..")).and()
                .resideOutsideOfPackages(in("api.kv"), in("api.watch"), in("api.wire"), in("protocol.etcd.."))
                .should().dependOnClassesThat().resideInAPackage(in("store.."))
                .because("features speak in their own words; only for raw keys these are the values of the store"));
    }

    @Test
    void edgesOfKeysKnowOfTheStoreOnlyItsValues() {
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
    void edgesDoNotKnowOneAnother() {
        check(slices().matching(ROOT + ".api.(*)..").should().notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), resideInAPackage(in("api.wire")))
                .because("each feature's requests and responses change with it; only how records are made is shared"));
        check(slices().matching(ROOT + ".protocol.(*)..").should().notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(),
                        resideInAnyPackage(in("protocol.port"), in("protocol.plugin")))
                .because("each facade stands alone and can be switched off"));
        check(noClasses().that().resideInAPackage(in("api..")).should().dependOnClassesThat()
                .resideInAPackage(in("protocol..")).because("the native API owes nothing to rivals"));
        check(noClasses().that().resideInAPackage(in("protocol..")).should().dependOnClassesThat()
                .resideInAPackage(in("api.."))
                .because("a facade speaks for the features, not through the native API"));
    }

    @Test
    void theGroundOfProtocolsKnowsNoneOfThemAndNoFeature() {
        check(classes().that().resideInAPackage(in("protocol")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("protocol"), in("argument"), in("cluster"), in("security"), in("problem"),
                                in("admission"),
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
    void protocolsUseSpringOnlyToPlugIn() {
        check(noClasses().that().resideInAPackage(in("protocol..")).and().resideOutsideOfPackage(in("protocol.plugin"))
                .and().haveNameNotMatching(".*(Configuration|Properties)").should().dependOnClassesThat()
                .resideInAnyPackage("org.springframework.context..", "org.springframework.beans..",
                        "org.springframework.boot.context..", "org.springframework.stereotype..")
                .because("handlers are plain objects, and the server scans only the classes named *Configuration"));
    }

    @Test
    void protocolsLeaveConnectionsToThePort() {
        check(noClasses().that().resideInAPackage(in("protocol..")).and().resideOutsideOfPackage(in("protocol.port"))
                .should()
                .dependOnClassesThat().resideInAnyPackage("io.netty.channel..", "io.grpc.netty..")
                .because("bytes that go around the port are not counted, and so not bounded"));
    }

    @Test
    void whatLiesBelowTheServletsKnowsNoFeatureAndNoEdgeKnowsIt() {
        check(classes().that().resideInAPackage(in("jetty")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("jetty"), in("web"), in("problem"), in("admission"), "org.eclipse.jetty..",
                                "javax.net.ssl..", "io.micrometer.core.."))
                .because("it carries requests, whatever they mean"));
        check(noClasses().that().resideOutsideOfPackages(in("jetty"), in("boot")).should().dependOnClassesThat()
                .resideInAPackage(in("jetty")).because("no edge depends on which server carries it"));
    }

    @Test
    void theAgentIsAClientOfTheServers() {
        check(classes().that().resideInAPackage(in("agent..")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("agent.."), in("argument"), in("security"), in("registry.."),
                        "dev.roster.api..", "dev.roster.client..", "javax.net.ssl..", "org.eclipse.jetty..",
                        "io.netty.util..", "org.yaml.snakeyaml..", "tools.jackson..",
                        "com.fasterxml.jackson.annotation..", "io.micrometer.core.."))
                .because("it has no store, and knows only what the API tells"));
        check(noClasses().that().resideOutsideOfPackages(in("agent.."), in("boot")).should().dependOnClassesThat()
                .resideInAPackage(in("agent..")).because("the servers need to know nothing of agents"));
    }

    @Test
    void onlyTheCompositionRootKnowsTheLifecycle() {
        check(noClasses().that().resideOutsideOfPackages(in("boot"), in("lifecycle")).should().dependOnClassesThat()
                .resideInAPackage(in("lifecycle")).because("features and edges do not start or stop the member"));
        check(noClasses().that().resideInAPackage(in("lifecycle")).should()
                .beMetaAnnotatedWith("org.springframework.stereotype.Component").because("it is wired by boot"));
    }

    @Test
    void nobodyKnowsTheCompositionRoot() {
        check(noClasses().that().resideOutsideOfPackage(in("boot..")).should().dependOnClassesThat()
                .resideInAPackage(in("boot.."))
                .because("it puts the others together: whoever asks it for something hides what it needs"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cli", "cluster.bootstrap", "trust", "settings"})
    void onlyTheStartKnowsSettingsKeysAndCommands(String part) {
        check(noClasses().that()
                .resideOutsideOfPackages(in("boot"), in("cli"), in("cluster.bootstrap"), in("trust"), in("settings"),
                        in("doctor"), in("lifecycle"))
                .should()
                .dependOnClassesThat().resideInAPackage(in(part + ".."))
                .because("features and edges are given what they need, and do not look for it"));
    }

    @Test
    void onlyItsCommandKnowsTheDoctor() {
        check(noClasses().that().resideOutsideOfPackages(in("cli"), in("doctor")).should().dependOnClassesThat()
                .resideInAPackage(in("doctor"))
                .because("it looks at a member from outside, and costs a server nothing"));
    }

    @Test
    void onlyEdgesKnowHttp() {
        check(noClasses().that(not(resideInAnyPackage(in("web.."), in("api.."), in("protocol..")))).should()
                .dependOnClassesThat().resideInAnyPackage("org.springframework.web..", "org.springframework.http..")
                .because("what the server does is the same through every protocol"));
    }

    @Test
    void belowTheEdgesNobodyKnowsSpring() {
        check(noClasses()
                .that(not(resideInAnyPackage(in("web.."), in("api.."), in("protocol.."), in("boot.."), in("lifecycle"),
                        in("cli"), in("doctor"), in("trust"), in("settings"), in("config.spring"), in("identity"))))
                .should().dependOnClassesThat().resideInAPackage("org.springframework..")
                .because("core and features are plain objects, made by the composition root and by tests alike;"
                        + " what applications make of configuration is asked of Spring Boot in one place"));
    }

    @Test
    void packagesFormNoCycles() {
        check(slices().matching(ROOT + ".(**)").should().beFreeOfCycles()
                .because("packages of a cycle can only be understood, tested and changed together"));
    }

    @Test
    void everyPackageIsNullMarked() {
        List<String> unmarked = new ArrayList<>();
        SERVER.getPackage(ROOT).traversePackageTree(_ -> true, (JavaPackage found) -> {
            if (!found.getClasses().isEmpty() && !found.isAnnotatedWith(NullMarked.class)) {
                unmarked.add(found.getName());
            }
        });

        assertThat(unmarked).as("packages without @NullMarked in their package-info, which is not inherited").isEmpty();
    }

    @Test
    void nothingIsInjectedIntoFields() {
        check(NO_CLASSES_SHOULD_USE_FIELD_INJECTION
                .because("an object that is made without what it needs is wrong until somebody else repairs it"));
    }

    @Test
    void namesSayWhatAClassIs() {
        check(noClasses().should().haveSimpleNameEndingWith("Utils").orShould().haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Helper").orShould().haveSimpleNameEndingWith("Constants").orShould()
                .haveSimpleNameEndingWith("Manager").orShould().haveSimpleNameEndingWith("Misc")
                .because("such a name has room for anything, and is given when nobody knew what belongs together"));
    }
}
