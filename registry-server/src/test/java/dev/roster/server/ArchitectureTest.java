package dev.roster.server;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.roster.server.ServerClasses.ROOT;
import static dev.roster.server.ServerClasses.check;
import static dev.roster.server.ServerClasses.in;
import static dev.roster.server.ServerClasses.platformAnd;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The dependencies between packages that Maven's modules leave open, each with its reason. What the store itself must not
 * do is in {@code store.StorePurityTest}. It inherits the other rules, so that one JVM runs all and imports the classes
 * once.
 */
@Execution(ExecutionMode.CONCURRENT)
class ArchitectureTest implements EdgeRules, CodeConventions {

    @Test
    void onlyEnginesAndWhoeverStartsThemKnowHowTheStoreIsKept() {
        check(noClasses().that().resideOutsideOfPackages(in("store.."), in("boot"), in("cli")).should()
                .dependOnClassesThat()
                .resideInAnyPackage(in("store.state"), in("store.codec"))
                .because("what features may rely on stands in the store's own package"));
    }

    @Test
    void noFeatureAsksForTheDataVersion() {
        check(noClasses().that()
                .resideOutsideOfPackages(in("store.."), in("upgrade"), in("backup"), in("cluster"), in("boot"),
                        in("cli"),
                        in("doctor"))
                .should().dependOnClassesThat().haveFullyQualifiedName(in("store.DataVersion"))
                .because("a feature writes one format, and the package upgrade decides when it may"));
    }

    @Test
    void migrationsKnowOnlyTheStore() {
        check(classes().that().resideInAPackage(in("migration")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("migration"), in("store")))
                .because("a conversion must keep its meaning when a feature changes"));
    }

    @Test
    void onlyTheEngineKnowsAtomix() {
        check(noClasses().that().resideOutsideOfPackages(in("store.raft.log"), in("store.raft.transport"),
                in("store.raft.snapshot"), in("store.raft.consensus"), in("store.raft.compaction"),
                in("store.raft.membership"), in("store.raft.engine")).should().dependOnClassesThat()
                .resideInAPackage("io.atomix..")
                .because(
                        "Atomix is unsafe as it is published: what it promises is only true behind the guards of the engine"));
    }

    @Test
    void whatAnyPackageMayUseKnowsNothing() {
        check(classes().that().resideInAnyPackage(in("platform"), in("file")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd()).because("it would otherwise be a way around every other rule"));
    }

    @Test
    void theRuleForDeletionsKnowsNoFeature() {
        check(classes().that().resideInAPackage(in("deletion")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("security"), in("problem")))
                .because("it is the same whatever is deleted, and every feature may use it"));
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
                .resideInAnyPackage(
                        platformAnd(in(part + ".."), in("argument"), in("problem"), in("store"), in("environment"),
                                "io.micrometer.core..", "dev.roster.routing"))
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
                        platformAnd(in(part + ".."), in("store"), in("migration"), in("argument"), in("security"),
                                in("history"), in("problem"), in("environment"),
                                "io.micrometer.core..", "dev.roster.routing", "dev.roster.api.secrets",
                                "org.eclipse.jgit.diff"))
                .because("features change for different reasons; what two of them share is said in the store"));
    }

    @Test
    void onlyTheFormatsOfConfigurationKnowParsers() {
        check(classes().that().resideInAPackage(in("config.format")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("config.format"), "org.yaml.snakeyaml..", "tools.jackson.core..",
                        "javax.xml.stream..", "com.github.benmanes.caffeine.."))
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
                        platformAnd(in("registry"), in("registry.name"), in("registry.instance"), in("registry.check"),
                                in("store"), in("argument"), in("security"),
                                "io.micrometer.core..", "javax.net.ssl..", "io.grpc..", "io.netty.channel..",
                                "io.netty.handler.ssl..", "com.google.protobuf.."))
                .because("a check speaks the protocol of the instance, which is no business of the registry"));
    }

    @Test
    void onlyTheRegistryAndItsHealthKnowHowInstancesAreStored() {
        check(noClasses().that().resideOutsideOfPackages(in("registry"), in("registry.health")).should()
                .dependOnClassesThat().haveNameMatching(in("registry.(RegistryKeys|InstanceRecord)"))
                .because("all others read through RegistryView, and do not depend on the stored format"));
    }

    @Test
    void theIndexKnowsTheRegistryAndNoProtocol() {
        check(classes().that().resideInAPackage(in("registry.index")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("registry"), in("registry.name"), in("registry.instance"), in("registry.index"),
                                in("store"), in("argument"), in("security"),
                                "io.micrometer.core..", "org.pcollections.."))
                .because("all protocols of a member share one decoded copy of the registry"));
    }

    @Test
    void theFeedJoinsFeaturesAndKnowsNoHttp() {
        check(classes().that().resideInAPackage(in("feed")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("feed"), in("store"), in("argument"), in("security"), in("registry"),
                        in("registry.name"), in("registry.instance"),
                        in("config"),
                        in("config.gray"), in("kv"), in("loglevel")))
                .because("one stream tells changes of services and configuration, and edges must not know the store"));
    }

    @Test
    void flagsShareTheClientsEvaluatorAndKnowNoHttp() {
        check(classes().that().resideInAPackage(in("rollout.flags")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("rollout.flags"), in("store"), in("argument"), in("security"),
                        in("registry"), in("registry.name"), in("registry.instance"), in("config.."),
                        "dev.roster.api.flags", "dev.roster.client.flags",
                        "com.github.benmanes.caffeine.."))
                .because("a flag must give the same result on the server as in an application"));
    }

    @Test
    void logLevelsJoinTheRegistryWithTheReviewRules() {
        check(classes().that().resideInAPackage(in("loglevel")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("loglevel"), in("store"), in("argument"), in("security"),
                        in("problem"), in("registry"), in("registry.name"), in("registry.instance"), in("config"),
                        "dev.roster.api.logging"))
                .because("the registry must not know the review rules of configuration"));
    }

    @Test
    void manifestsAndControllerReportsAreKnownOnlyToTheirEndpoints() {
        check(noClasses().that()
                .resideOutsideOfPackages(in("manifest"), in("kubernetes"), in("api.manifest"), in("api.kubernetes"),
                        in("boot"))
                .should().dependOnClassesThat().resideInAnyPackage(in("manifest"), in("kubernetes"))
                .because("an object behaves the same whether a file, a controller or a user created it"));
    }

    @Test
    void subscribersJoinTheRegistryWithTheClusterAndKnowNoHttp() {
        check(classes().that().resideInAPackage(in("subscriber")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("subscriber"), in("inventory"), in("store"), in("argument"), in("security"),
                                in("registry"), in("registry.name"), in("registry.instance"), in("registry.health"),
                                in("cluster"), "io.micrometer.core.."))
                .because("who follows a service is known by all members together, which features must not know"));
    }

    @Test
    void theInventoryKnowsTheClusterAndNoProtocol() {
        check(classes().that().resideInAPackage(in("inventory")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("inventory"), in("store"), in("argument"), in("security"), in("cluster")))
                .because("the protocols fill it and the API reads it, and those must not know one another"));
    }

    @Test
    void theMirrorJoinsZnodesWithTheRegistry() {
        check(classes().that().resideInAPackage(in("curator")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("curator"), in("store"), in("argument"), in("security"),
                        in("registry"), in("registry.name"), in("registry.instance"), in("kv"), in("kv.znodes"),
                        "io.micrometer.core..", "tools.jackson.."))
                .because("features must not know one another, and edges must not follow the store"));
    }

    @Test
    void federationJoinsFeaturesWithOtherClusters() {
        check(classes().that().resideInAPackage(in("federation")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("federation"), in("store"), in("argument"), in("security"),
                        in("cluster"), in("registry"), in("registry.name"), in("registry.instance"), in("config.."),
                        "dev.roster.api.federation", "javax.net.ssl..",
                        "io.micrometer.core..", "tools.jackson.."))
                .because("features must not know that there are other data centers, and it is a client of their API"));
    }

    @Test
    void theOverviewJoinsFeaturesAndKnowsNoHttp() {
        check(classes().that().resideInAPackage(in("overview")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("overview"), in("store"), in("argument"), in("security"),
                        in("registry"), in("registry.name"), in("registry.instance"), in("registry.health"),
                        in("config.."), in("coordination"), in("rollout.."), in("loglevel"), in("history"),
                        "dev.roster.api.overview", "dev.roster.api.secrets", "dev.roster.api.logging",
                        "dev.roster.routing",
                        "com.github.benmanes.caffeine.."))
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
                        "software.amazon.awssdk.."))
                .because("a bucket is only a place for files"));
        check(noClasses().should().dependOnClassesThat()
                .haveNameMatching(
                        "software\\.amazon\\..*\\.(DefaultCredentials|DefaultAwsRegion|InstanceProfile|EC2).*")
                .because("they call the instance metadata service, which hands out the role of the node"));
    }

    @Test
    void clientsOfSecretStoresKnowNoDocuments() {
        check(classes().that().resideInAPackage(in("secretstore")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("secretstore"), in("config.reference"), in("config.secret"),
                        in("store"), in("argument"), in("backup.s3"), in("lockout"), "dev.roster.api.secrets",
                        "javax.net.ssl..",
                        "tools.jackson..", "software.amazon.awssdk.."))
                .because("who may read a secret is decided without knowing how it is fetched"));
    }

    @Test
    void notificationsJoinFeaturesWithTheCluster() {
        check(classes().that().resideInAPackage(in("notification")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(
                        platformAnd(in("notification"), in("capacity"), in("store"), in("argument"), in("security"),
                                in("cluster"), in("registry"), in("registry.name"), in("registry.instance"),
                                in("file"), in("config.."), "javax.net.ssl..", "tools.jackson..",
                                in("rollout.."), "dev.roster.api.canary", "dev.roster.api.rollout",
                                "dev.roster.api.secrets",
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
                .resideInAnyPackage(platformAnd(in("identity"), in("security"), in("argument"), in("lockout"),
                        "com.nimbusds..",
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
    void theAgentIsAClientOfTheServers() {
        check(classes().that().resideInAPackage(in("agent..")).should().onlyDependOnClassesThat()
                .resideInAnyPackage(platformAnd(in("agent.."), in("argument"), in("security"), in("registry.."),
                        "dev.roster.api..", "dev.roster.client..", "javax.net.ssl..", "org.eclipse.jetty..",
                        "io.netty.util..", "com.google.protobuf..", "org.yaml.snakeyaml..", "tools.jackson..",
                        "com.fasterxml.jackson.annotation..", "io.micrometer.core.."))
                .because("it has no store, and knows only what the API tells"));
        check(noClasses().that().resideOutsideOfPackages(in("agent.."), in("boot")).should().dependOnClassesThat()
                .resideInAPackage(in("agent..")).because("the servers know of an agent only what it reports"));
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
                        in("doctor"), in("lifecycle"), in("distribution"))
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
    void packagesFormNoCycles() {
        check(slices().matching(ROOT + ".(**)").should().beFreeOfCycles()
                .because("packages of a cycle can only be understood, tested and changed together"));
    }
}
