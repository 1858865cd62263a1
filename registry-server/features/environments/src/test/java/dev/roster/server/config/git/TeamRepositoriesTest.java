package dev.roster.server.config.git;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.ConfigEnvironments.Reading;
import dev.roster.server.config.effective.EnvironmentQuery;
import dev.roster.server.config.effective.Labels;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.fixture.git.GitHost;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Repositories as teams have them, read with the settings of a new source. */
class TeamRepositoriesTest extends GitFixture {
    private static final String BROKEN = "a: b: c";
    private static final String POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:" + "7".repeat(64)
            + "\nsize 2048\n";

    private final ConfigEnvironments environments = new ConfigEnvironments(local.store, new ConfigSecrets(vault),
            new Labels(HERE, Map.of()), null);

    @BeforeEach
    void followWithDefaults() {
        search("{application}");
    }

    @Test
    void takesTheLastOfTwoKeysAndWarnsUntilTheFileChanges() {
        assertThat(push(Map.of("billing.properties", "a=5\nb=2\na=8\n", "vault.properties",
                "p={cipher}00\nhunter2\nhunter2\na={secret}x\na={secret}y"))).isNull();
        push(Map.of("orders.yml", "a: 1"));

        assertThat(values("billing", "dev")).containsExactly("8");
        assertThat(values("vault", "dev")).containsExactly("y");
        assertThat(notes()).extracting(FileWarning::file, FileWarning::line)
                .containsExactly(tuple("billing.properties", 3), tuple("vault.properties", 3));
        assertThat(notes().toString()).contains("duplicate key a").doesNotContain("hunter2");

        push(Map.of("billing.properties", "a=8"));
        assertThat(notes()).hasSize(1);
    }

    @Test
    void thePropertyTableOpensADocumentWithADuplicateKey() {
        push(Map.of("billing.properties", "a=5\na=8\n"));

        assertThat(PropertyEdits.of(DocumentFormat.PROPERTIES, items().get("billing")).documents().getFirst()
                .property("a").value()).isEqualTo("8");
    }

    @Test
    void filesOfOtherToolsAreNoFailure() {
        push(Map.of("orders.yml", "a: 1", "README.md", "Hello", "mkdocs.yml", "a: 1"));

        assertThat(push(Map.of("orders.yml", "a: 2", "site.yml", "---\n# all\n- hosts: all\n", "mkdocs.yml",
                "a: !!python/name:x.y", "docker-compose.override.yml", "ports: !reset []", "README.md",
                "Begin with {secret} here"))).isNull();

        assertThat(values("orders", "dev")).containsExactly("2");
        assertThat(notes()).extracting(FileWarning::file).containsExactly("README.md", "docker-compose.override.yml",
                "mkdocs.yml", "site.yml");
        assertThat(open("orders", "dev").findResource("mkdocs.yml")).contains("a: !!python/name:x.y");
        assertThatThrownBy(() -> values("site", "dev")).hasMessageContaining("site.yml");
    }

    @Test
    void aStaleFileStopsOnlyItsReaders() {
        push(Map.of("orders.yml", "a: 1", "stores.yml", "spring.profiles: cloud", "application-old.yml", BROKEN));
        Failure failure = push(Map.of("orders.yml", "a: 2"));

        assertThat(failure.faults()).extracting(FileWarning::file).containsExactly("application-old.yml", "stores.yml");
        assertThat(values("orders", "dev")).containsExactly("2");
        assertThatThrownBy(() -> values("stores", "dev")).isInstanceOf(GitUnavailableException.class)
                .hasMessageContaining("stores.yml");
        assertThatThrownBy(() -> values("orders", "old")).hasMessageContaining("application-old.yml");
    }

    @Test
    void configClientsGetJoinedFilesOneByOne() {
        push(Map.of("orders.yml", "a: 1", "orders.properties", "a = 2"));

        assertThat(items().get("orders")).contains("a: 1");
        assertThat(values("orders", "dev")).containsExactly("2", "1");
    }

    @Test
    void anApplicationKeepsAllItsFilesWhileOneIsBroken() {
        push(Map.of("orders.yml", "a: 1", "orders-dev.yml", "a: 1", "orders-old.yml", "a: 1", "stock.yml", "a: 1",
                "mail.yml", "a: 1"));

        Failure failure = push(Map.of("orders.yml", "a: 2", "orders-dev.yml", BROKEN, "orders-old.yml", GitHost.DELETED,
                "orders/flags.json", "{}", "stock.yml", "a: 2", "mail.yml", "a: 2", "orders-api/application.yml",
                "a: 2"));

        assertThat(items()).isEqualTo(Map.of("orders", "a: 1", "orders-dev", "a: 1", "orders-old", "a: 1", "stock",
                "a: 2", "mail", "a: 2", "orders-api", "a: 2"));
        assertThat(last("stock").revision()).isEqualTo(last("mail").revision());
        assertThat(failure.faults()).extracting(FileWarning::file).containsExactly("orders-dev.yml");
        assertThat(member.fetch()).isEqualTo(failure);

        assertThat(push(Map.of("orders-dev.yml", "a: 3"))).isNull();
        assertThat(values("orders", "dev")).containsExactly("3", "2");
        assertThat(items()).doesNotContainKey("orders-old").containsKey("orders.flags.json");
        assertThat(notes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {BROKEN, "- a", "a: 1\na: 2", "a: 1 # {secret}x"})
    void aBrokenReplacementDeletesNothing(String text) {
        push(Map.of("orders.properties", "a=1"));

        assertThat(push(Map.of("orders.properties", GitHost.DELETED, "orders.yml", text, "stock.yml", "a: 2")))
                .isNotNull();

        assertThat(values("orders,stock", "dev")).containsExactly("2", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application.yml", "application-dev.yml"})
    void aBrokenSharedFileHoldsBackEveryApplication(String shared) {
        push(Map.of("orders.yml", "a: 1"));

        assertThat(push(Map.of("orders.yml", "a: 2", shared, BROKEN)).reason()).contains("shared");

        assertThat(values("orders", "dev")).containsExactly("1");
    }

    @Test
    void aBrokenImportHoldsBackItsImporters() {
        String imports = "spring.config.import: optional:common/db.yml\n";
        push(Map.of("orders.yml", imports + "a: 1", "common/db.yml", "a: db", "stock.yml", "a: 1"));

        push(Map.of("orders.yml", imports + "a: 2", "common/db.yml", BROKEN, "stock.yml", "a: 2"));

        assertThat(values("orders,stock", "dev")).containsExactly("2", "db", "1");
    }

    @Test
    void servesNoLfsPointer() {
        Failure failure = push(Map.of("orders.yml", "a: 1", "orders-prod.properties", POINTER, "trust.jks", POINTER));

        assertThat(items()).containsOnlyKeys("orders");
        assertThat(List.of(failure.faults(), notes()))
                .allSatisfy(list -> assertThat(list).singleElement().asString().contains("LFS"));
        assertThatThrownBy(() -> values("orders", "prod")).hasMessageContaining("orders-prod.properties");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /{application}, orders/application.yml, orders
            ./config, config/orders.yml, orders
            a//b/../c/, a/c/orders.yml, orders
            /, orders.yml, orders
            **, teams/red/orders/orders.yml, orders
            teams/**/{application}, teams/a/b/orders/application.yml, orders
            {application}-{profile}, orders-dev/application.yml, orders-dev
            {application}-{profile}, orders-dev/orders-dev.yml, orders-dev
            {application}*, orders-config/orders.yml, orders
            {application}/{application}-{label}, orders/orders-main/application.yml, orders
            teams/**, teams/red/orders.yml, orders
            *team*, my team1/orders.yml, orders
            配置, 配置/orders.yml, orders
            config, config/orders.YML, orders
            """)
    void findsFilesOnSearchPaths(String searchPath, String file, String item) {
        search(searchPath);

        assertThat(push(Map.of(file, "a: 1"))).isNull();

        assertThat(items()).containsOnlyKeys(item);
        assertThat(values("orders", "dev")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"teams/**", "team?"})
    void skipsTheFoldersThatConfigServerSkips(String searchPath) {
        search(searchPath);
        push(Map.of("teams/orders.yml", "a: 1"));

        assertThat(items()).containsOnlyKeys("teams.orders.yml");
        assertThat(values("orders", "dev")).isEmpty();
    }

    @Test
    void followsLinksInsideTheRepository() {
        assertThat(push(Map.of("teams/red/application.yml", "a: 1", "orders", GitHost.LINK + "./teams/red/",
                "stock/stock.yml", GitHost.LINK + "../orders/application.yml", "teams/up", GitHost.LINK + "..", "loop",
                GitHost.LINK + "loop", "out", GitHost.LINK + "../teams", "root", GitHost.LINK + "/teams"))).isNull();
        push(Map.of("teams/red/application.yml", "a: 2"));

        assertThat(values("orders,stock", "dev")).containsExactly("2", "2");
        assertThat(notes()).extracting(FileWarning::file).containsExactly("loop", "out", "root", "teams/up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesWithAByteOrderMark(String charset) {
        String bytes = GitHost.LATIN_1 + new String("\uFEFFa: Büro\r\n".getBytes(Charset.forName(charset)), ISO_8859_1);

        assertThat(push(Map.of("orders.yml", bytes, "stock.properties", bytes))).isNull();

        assertThat(values("orders,stock", "dev")).containsExactly("Büro", "Büro");
    }

    @Test
    void warnsOfANoBreakSpaceAfterAKey() {
        assertThat(push(Map.of("orders.yml", "server:\n  port:\u00a08080\n"))).isNull();

        assertThat(notes()).singleElement().asString().contains("line=2", "non-ASCII space");
    }

    @Test
    void locatesBytesThatAreNotUtf8() {
        String text = GitHost.LATIN_1 + "b: 1\na: Büro";

        Failure failure = push(Map.of("orders.yml", text, "stock.properties", text));

        assertThat(failure.faults()).singleElement().asString().contains("orders.yml", "line=2", "UTF-8");
        assertThat(notes()).singleElement().asString().contains("stock.properties", "line=2", "ISO 8859-1");
    }

    @Test
    void readsOnlyTheSelectedFiles() {
        search("**", new FileFilter(List.of("*.yml", "/conf"), List.of("ansible/", "/old-*")));

        assertThat(push(Map.of("orders.yml", "a: 1", "conf/x.txt", "x", "y.txt", "y", "ops/ansible/a.yml", BROKEN,
                "old-a.yml", BROKEN, "team/old-b.yml", "a: 1"))).isNull();

        assertThat(items()).containsOnlyKeys("orders", "conf.x.txt", "old-b");
        assertThatThrownBy(() -> edit("old-a", 0, "a: 1")).hasMessageContaining("exclude");
        assertThatThrownBy(() -> new FileFilter(List.of("!a"), List.of())).isInstanceOf(InvalidArgumentException.class);
    }

    @Test
    void anEditOverwritesNeitherHeldChangesNorLinks() {
        push(Map.of("orders.yml", "a: 1", "stock.yml", "a: 1", "mail.yml", GitHost.LINK + "stock.yml"));
        push(Map.of("orders.yml", "a: 2", "orders-dev.yml", BROKEN));

        assertThatThrownBy(() -> edit("orders", 1, "a: 3")).hasMessageContaining("held back");
        assertThatThrownBy(() -> edit("mail", 1, "a: 3")).hasMessageContaining("symbolic link");
        edit("stock", 1, "a: 3");

        assertThat(member.fetch().faults()).hasSize(1);
        assertThat(items()).isEqualTo(Map.of("orders", "a: 1", "stock", "a: 3", "mail", "a: 3"));
    }

    @Test
    void aPreviewRejectsWhatTheEditRejects() {
        push(Map.of("orders.yml", "a: 1", "stock.yml", "a: 1", "mail.yml", GitHost.LINK + "stock.yml"));
        push(Map.of("orders.yml", "a: 2", "orders-dev.yml", BROKEN));

        assertThatThrownBy(() -> preview("orders")).hasMessageContaining("held back");
        assertThatThrownBy(() -> preview("mail")).hasMessageContaining("symbolic link");
        assertThat(preview("stock")).extracting(Release::content).containsExactly("a: 3");
        assertThat(items()).containsEntry("stock", "a: 1");

        host.commit(Map.of("stock.yml", "a: 2"));
        assertThatThrownBy(() -> preview("stock")).hasMessageContaining("is not published");
    }

    @Test
    void aReviewCanBeRequestedWhileTheRepositoryIsDown() {
        push(Map.of("stock.yml", "a: 1"));
        host.close();

        assertThatThrownBy(() -> preview("stock")).isInstanceOf(GitUnavailableException.class);
        assertThat(member.releases.previewApproved(ADMIN, local.store.view(), raise("stock")))
                .extracting(Release::content).containsExactly("a: 3");
    }

    private List<Release> preview(String name) {
        return member.releases.preview(ADMIN, raise(name), null);
    }

    private static List<ItemChange> raise(String name) {
        return List.of(new ItemChange.Publish(item(name), new Publication(DocumentFormat.YAML, "a: 3", null),
                new Expectation.Version(1)));
    }

    @Test
    void aBrokenFileOfTheFirstCommitKeepsTheItemThatWasThere() {
        member.sources.remove(ADMIN, HERE);
        edit("orders", 0, "a: 0");
        search("{application}");

        Failure failure = push(Map.of("orders.yml", BROKEN, "stock.yml", "a: 1"));

        assertThat(member.fetch()).isNotNull().isEqualTo(failure);
        assertThat(values("orders,stock", "dev")).containsExactly("1", "0");
    }

    private void search(String searchPath) {
        search(searchPath, FileFilter.ALL);
    }

    private void search(String searchPath, FileFilter filter) {
        set(new Settings(new GitLocation(host.httpUrl(), "main", "", List.of(searchPath), filter), "", List.of(),
                PATIENCE, Edits.COMMIT, false, false), KEPT);
    }

    private List<FileWarning> notes() {
        return standing().applied().notes();
    }

    private Reading open(String applications, String profile) {
        return environments
                .open(WITH_SECRETS,
                        new EnvironmentQuery(List.of(applications.split(",")), List.of(profile), List.of("")))
                .orElseThrow();
    }

    /** Returns the property {@code a} of each source. */
    private List<String> values(String applications, String profile) {
        return open(applications, profile).environment().sources().stream()
                .map(source -> source.values().get("a").value().toString()).toList();
    }
}
