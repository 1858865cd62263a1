package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.system.cloud.ServedRepository;
import dev.roster.system.starter.Application;
import dev.roster.system.starter.BootLine;
import dev.roster.system.starter.Postgres;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "Set up Roster for a team" with the page's own commands and files, from an empty server. The server's only
 * settings allow a Git host on loopback. The test plays the people: it edits files, merges, and deploys.
 */
@Tag("long")
class TeamPageIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @TempDir
    private Path data;

    private final List<Application> deployed = new ArrayList<>();
    private final Map<String, String> job = new HashMap<>();
    private RosterProcess server;
    private TeamPage page;
    private String databases;

    @AfterEach
    void stopApplications() {
        deployed.forEach(Application::close);
    }

    @Test
    void aTeamFollowsThePage() throws Exception {
        Tools.require("git");
        try (Postgres database = new Postgres(data);
                ServedRepository repository = new ServedRepository(home.resolve("git-host"));
                RosterProcess roster = RosterProcess.builder().property("roster.git.allowed-urls", repository.url())
                        .property("roster.git.allowed-addresses", "127.0.0.1").build()) {
            server = roster.start().awaitReady();
            databases = database.url().replaceFirst("postgres$", "");
            for (String name : List.of("staging", "production", "laptop")) {
                database.sql("create database " + name);
            }
            database.sql(
                    "create user orders password 'first-password'; create user orders2 password 'second-password'");
            page = new TeamPage(home, Map.of("https://roster.example.org", server.address().toString(),
                    "https://git.example.org/shop/config.git", repository.url(),
                    "jdbc:postgresql://db.staging.example.org/orders", databases + "staging",
                    "jdbc:postgresql://localhost/orders", databases + "laptop", "password: local",
                    "password: first-password"));

            setUp(repository);
            Application staging = deploy("staging", "orders-staging.token");
            Application production = deploy("production", "orders-production.token");
            assertThat(production.get("/")).isEqualTo("Hello orders@production");

            aChangeGoesThroughAPreviewAndStagingToProduction(staging, production);
            aBadChangeIsStoppedInStaging(staging, production);

            person("echo second-password | " + page.commands("Rotate a password"));
            await().atMost(PATIENCE).until(() -> production.get("/"), "Welcome orders2@production"::equals);
            assertThat(staging.get("/")).isEqualTo("Welcome orders@staging");

            aServiceRetires(staging, production);
        }
        assertThat(page.unusedBlocks()).isEmpty();
        assertThat(page.countCommands()).isBetween(1L, 15L);
        assertThat(page.countTerms()).isBetween(1L, 10L);
    }

    private void setUp(ServedRepository repository) throws Exception {
        String orders = page.file("config/staging/orders.yml");
        Map<String, String> files = new HashMap<>(Map.of("roster.yml", page.file("config/roster.yml")));
        for (String environment : List.of("dev", "staging", "production")) {
            files.put(environment + "/orders.yml", orders.replace(databases + "staging", databases + environment));
            files.put(environment + "/application.yml", "logging.level.root: info\n");
        }
        repository.commit(files);
        Files.writeString(home.resolve("admin-password"), server.adminPassword());
        person("git config --global user.name Ida; git config --global user.email ida@example.org; git clone -q "
                + repository.url() + "; mkdir credentials; echo read-only > credentials/git-token");

        person(page.commands("Install Roster") + page.commands("Create the environments"));
        for (String environment : List.of("dev", "staging", "production")) {
            assertThat(page.shell(0, Map.of("ENV", environment),
                    "echo first-password | " + page.commands("Add a service"))).doesNotContain("Warning");
        }
        job.putAll(
                Map.of("ROSTER_CLI_URL", server.address().toString(), "ROSTER_CLI_HOME", home.resolve("job").toString(),
                        "PR", "7", "ROSTER_CLI_TOKEN", person(page.commands("Give the pipeline a token")).lines()
                                .filter(line -> line.startsWith("rst_")).findFirst().orElseThrow()));
        job(0, "Wait after each merge");
        assertThat(page.shell(1, job, "roster config get orders --namespace=production --secrets=plain"))
                .contains("right to read the secrets");

        try (Application laptop = application("laptop").start("--spring.profiles.active=local")) {
            assertThat(laptop.get("/")).isEqualTo("Hello orders@laptop");
        }
    }

    private void aChangeGoesThroughAPreviewAndStagingToProduction(Application staging, Application production)
            throws Exception {
        edit("sed -i s/Hello/Welcome/ staging/orders.yml");
        assertThat(job(0, "Check each pull request")).contains("1 changed");
        job(0, "Try it in a preview");
        try (Application preview = deploy("pr-7", "tokens/orders.token")) {
            assertThat(preview.get("/")).isEqualTo("Welcome orders@staging");
            edit("sed -i s/Welcome/Hi/ staging/orders.yml");
            job(0, "Try it in a preview");
            await().atMost(PATIENCE).until(() -> preview.get("/"), "Hi orders@staging"::equals);
        }
        assertThat(staging.get("/")).startsWith("Hello");

        edit("sed -i s/Hi/Welcome/ staging/orders.yml");
        assertThat(merge(0)).contains("applied by 1 client", "changes nothing in production");
        assertThat(staging.get("/")).startsWith("Welcome");
        assertThat(production.get("/")).startsWith("Hello");

        assertThat(person("cd config; " + page.commands("Promote to production")))
                .containsPattern("greeting.text +Welcome +Hello").contains("Wrote production/orders.yml");
        edit("true");
        job(0, "Check each pull request");
        merge(0);
        assertThat(production.get("/")).isEqualTo("Welcome orders@production");
    }

    private void aBadChangeIsStoppedInStaging(Application staging, Application production) throws Exception {
        edit("sed -i 's/Welcome/Welcome!/' staging/orders.yml");
        assertThat(merge(5)).contains("rejected it", "must not shout");
        assertThat(List.of(staging.get("/"), production.get("/"))).allMatch(answer -> answer.startsWith("Welcome "));

        person("cd config; git revert --no-edit HEAD");
        assertThat(merge(0)).contains("applied by 1 client");
    }

    private void aServiceRetires(Application staging, Application production) throws Exception {
        edit("git rm -q */orders.yml");
        assertThat(job(4, "Check each pull request")).contains(staging.id());

        for (Application application : List.of(staging, production)) {
            ProcessHandle.of(application.pid()).orElseThrow().destroy();
        }
        await().atMost(PATIENCE).until(() -> !staging.isAlive() && !production.isAlive());
        job(0, "Check each pull request");
        merge(0);
        person(page.commands("Retire a service"));

        assertThat(page.shell(1, Map.of(),
                "roster config list --namespace=production --token-file=orders-production.token"))
                .contains("revoked");
        assertThat(person("for what in config service; do roster $what list --namespace=production; done"))
                .doesNotContain("orders");
    }

    private Application application(String environment) throws IOException {
        Application application = new Application(server, environment, "greeter", BootLine.BOOT_4_2,
                Files.createDirectory(home.resolve("orders-in-" + environment)), BootLine.BOOT_4_2.jars());
        deployed.add(application);
        for (String file : List.of("application.yml", "application-local.yml")) {
            application.withFile("classes/" + file, page.file("src/main/resources/" + file));
        }
        return application.withFile("classes/application.properties",
                "server.address=127.0.0.1\nserver.port=" + application.port());
    }

    private Application deploy(String environment, String token) throws IOException {
        return application(environment).start("--roster.client.namespace=" + environment,
                "--roster.client.token-file=" + home.resolve(token));
    }

    private String person(String script) throws IOException, InterruptedException {
        return page.shell(0, Map.of(), script);
    }

    private String job(int code, String heading) throws IOException, InterruptedException {
        return page.shell(code, job, "cd config\n" + page.commands(heading));
    }

    private void edit(String script) throws IOException, InterruptedException {
        person("cd config; " + script + "; git commit -qam Edit");
    }

    private String merge(int code) throws IOException, InterruptedException {
        person("cd config; git push -q");
        return job(code, "Wait after each merge");
    }
}
