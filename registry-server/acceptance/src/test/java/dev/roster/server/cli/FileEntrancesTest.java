package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.browser.Browser;
import dev.roster.server.fixture.git.GitHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import tools.jackson.databind.JsonNode;

/** A file is the same item whether Git sync, an import, the command line or the console reads it. */
class FileEntrancesTest extends CommandTest {
    private static final String YAML = "# Grüße\ncity: Köln\n";
    private static final String PROPERTIES = "# Grüße\ncity=Köln\n";

    private int namespaces;

    static Stream<Arguments> savedFiles() {
        return Stream.of(saved("application.yml", YAML, "", "UTF-8", null),
                saved("application.YAML", YAML.replace("\n", "\r\n"), "\uFEFF", "UTF-8", null),
                saved("application.properties", PROPERTIES.strip(), "\uFEFF", "UTF-8", null),
                saved("application.properties", PROPERTIES.replace("\n", "\r\n"), "\uFEFF", "UTF-16LE", null),
                saved("application.yml", YAML, "\uFEFF", "UTF-16BE", null),
                saved("application.yml", YAML, "", "ISO-8859-1", "is not UTF-8"),
                saved("application.properties", PROPERTIES, "", "ISO-8859-1", "is not UTF-8"),
                saved("application.properties", "city=Bonn\n", "", "UTF-16LE", "UTF-16 without a byte-order mark"));
    }

    private static Arguments saved(String file, String text, String mark, String charset, String cause) {
        return Arguments.of(file, charset, text, (mark + text).getBytes(Charset.forName(charset)), cause);
    }

    @ParameterizedTest(name = "{0} in {1}")
    @MethodSource("savedFiles")
    void aSavedFileGivesOneResultOrItsCause(String name, String charset, String text, byte[] bytes, String cause)
            throws IOException {
        String path = "orders/" + name;
        Files.createDirectories(folder.resolve("repo/.git"));
        save("repo/" + path, bytes);
        save("repo/stock.yml", "a: 1".getBytes(UTF_8));
        Map<String, byte[]> chosen = Map.of("repo/" + path, bytes, "repo/stock.yml", "a: 1".getBytes(UTF_8));
        Map<String, byte[]> mac = new HashMap<>(chosen);
        mac.putAll(Map.of("__MACOSX/repo/orders/._" + name, new byte[]{0, 5}, "repo/.DS_Store", new byte[]{0}));
        save("mac.zip", zip(mac));
        save("windows.zip", zip(Map.of(path.replace('/', '\\'), bytes, "stock.yml", "a: 1".getBytes(UTF_8),
                "orders\\desktop.ini", new byte[]{-1, -2})));
        int code = cause == null ? 0 : 1;
        Map<String, UnaryOperator<String>> entrances = new LinkedHashMap<>();
        for (String command : List.of("import", "publish --force")) {
            for (String source : List.of("repo/" + path, "repo", "mac.zip", "windows.zip")) {
                entrances.put(command + " " + source,
                        in -> roster(code, "config " + command + " ./" + source + " -n " + in));
            }
        }
        Browser browser = new Browser(port()).signIn("admin", adminPassword());
        entrances.put("console folder", in -> upload(browser, in, chosen));
        entrances.put("console zip", in -> upload(browser, in, Map.of("repo.zip", zip(mac))));
        entrances.put("console file", in -> upload(browser, in, Map.of(name.replace("application", "orders"), bytes)));
        entrances.put("git", in -> {
            try (GitHost host = new GitHost()) {
                host.commit(Map.of(path, GitHost.LATIN_1 + new String(bytes, ISO_8859_1), "stock.yml", "a: 1"));
                return follow(host, in, "'searchPaths': ['{application}'], ").toString();
            } finally {
                admin().in(in).call("DELETE", "/git", "");
            }
        });

        entrances.forEach((entrance, read) -> {
            String in = namespace + "-" + ++namespaces;
            String said = read.apply(in);
            if (cause != null) {
                assertThat(said).as(entrance).contains(cause);
            }
            // Git sync reads properties as Spring does, with a note.
            if (cause == null || (entrance.equals("git") && charset.equals("ISO-8859-1") && text.equals(PROPERTIES))) {
                assertThat(admin().in(in).content("orders")).as(entrance).isEqualTo(text);
            } else {
                assertThat(items(in)).as(entrance).doesNotContain("orders");
            }
            assertThat(items(in)).as(entrance).isSubsetOf("orders", "stock");
        });
        assertThat(roster(code, "config check ./repo") + roster(code, "config diff ./repo"))
                .contains(cause == null ? "--- orders (new)" : cause);
    }

    @Test
    void theFileOfAnApplicationNeverReplacesTheSharedItem() throws IOException {
        admin().publish("application", "yaml", "shared: true");
        save("orders/application.yml", "a: 1");
        save("orders/limits.json", "{}");

        for (String files : List.of("./orders/application.yml", "./orders")) {
            assertThat(roster(1, "config publish " + files + " --force")).contains("--keep-folder", "item orders");
        }
        register("one");
        assertThat(roster(0, "config publish ./orders/application.yml --force")).contains("orders version 1");
        save("orders/roster.flags.orders.json", "{\"flags\": {}}");
        roster(0, "config publish ./orders --force");
        Files.createDirectory(folder.resolve(".git"));
        save("stock/application-prod.yml", "a: 2");
        roster(0, "config publish ./stock/application-prod.yml --force");

        assertThat(items(namespace)).containsExactly("application", "orders", "orders.limits", "roster.flags.orders",
                "stock-prod");
        assertThat(admin().content("application")).isEqualTo("shared: true");
    }

    @Test
    void aFolderThatOnlyEnclosesFilesIsNoPartOfTheirNames() throws IOException {
        save("config/application.yml", "a: 1");
        save("conf/application-prod.yml", "a: 2");
        admin().publish("orders", "yaml", "a: 3");
        roster(0, "config get orders --file=./conf/orders.yml");
        save("other/application-test.yml", "a: 4");

        roster(0, "config publish ./config/application.yml ./conf/application-prod.yml ./conf/orders.yml");
        roster(0, "config publish ./other --keep-folder=false");

        assertThat(items(namespace)).containsExactly("application", "application-prod", "application-test", "orders");
    }

    @Test
    void aFileKeepsTheItemThatAnImportGaveIt() throws IOException {
        save("repo/team/orders.yml", "a: 1\n");
        save("repo/limits.json", "[{\"path\": \"/basket\", \"limit\": 20}]");
        save("repo/README.md", "Read me");
        roster(0, "config import ./repo");
        save("repo/team/orders.yml", "a: 2\n");

        assertThat(roster(0, "config diff ./repo/team/orders.yml")).contains("--- team.orders (version 1)");
        assertThat(roster(0, "config check ./repo")).contains("README.md: note: Skipped", "2 checked, 1 changed");
        assertThat(roster(0, "config import ./repo/limits.json")).contains("1 unchanged");
        assertThat(roster(1, "config publish ./repo/README.md")).contains("no configuration file");
    }

    @Test
    void aPullRequestIsCheckedAsGitSyncWillReadIt() throws IOException {
        Map<String, String> files = Map.of("conf/application.yml", "a: 1\n", "conf/apps/orders/application.yml",
                "a: 2\n", "conf/mail.properties", "a=3\n", "conf/mail.yml", "a: 4\n", "conf/flags.json", "{}",
                "conf/chart/values.yaml", "a: {{ x }}: [", "ci.yml", "- no: configuration");
        Files.createDirectory(folder.resolve(".git"));
        for (Map.Entry<String, String> file : files.entrySet()) {
            save(file.getKey(), file.getValue());
        }
        try (GitHost host = new GitHost()) {
            host.commit(files);
            follow(host, namespace, "'folder': 'conf', 'searchPaths': ['apps/{application}'], ");

            assertThat(roster(0, "config check ./")).contains("6 checked, 0 changed").doesNotContain("ci.yml");
            roster(0, "config diff ./conf/mail.yml ./conf/apps --exit-code");
            save("conf/apps/orders/application.yml", "a: 5\n");
            assertThat(roster(0, "config diff ./conf/apps/orders/application.yml")).contains("--- orders (version 1)");
            save("drafts/orders.yml", "a: 6\n");
            assertThat(roster(0, "config diff ./drafts/orders.yml")).contains("--- orders (version 1)");
            roster(0, "config export ./export");
            assertThat(folder.resolve("export/apps/orders/application.yml")).hasContent("a: 2\n");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void theFolderConfigIsReadTogetherWithItsParent() throws IOException {
        save("repo/application.yml", "a: top\nb: top\n");
        save("repo/config/application.yml", "a: config\n");
        save("repo/config/orders.yml", "c: 1\n");

        roster(0, "config import ./repo");

        assertThat(items(namespace)).containsExactly("application", "orders");
        assertThat(effective("")).containsEntry("a", "config").containsEntry("b", "top");
        roster(0, "config diff ./repo --exit-code");
    }

    @ParameterizedTest
    @ValueSource(strings = {"properties", "yml"})
    void aPlaceholderOfTheBuildIsNamedAsTheCause(String extension) throws IOException {
        save("shop/pom.xml", "<project/>");
        save("shop/src/main/resources/application." + extension, "mail: a@b\nversion: @project.version@\n");

        assertThat(roster(1, "config check ./shop")).contains("resource filtering");
    }

    @Test
    void anEditKeepsTheEncodingOfPropertiesInGit() {
        try (GitHost host = new GitHost()) {
            host.commit(Map.of("orders.properties", GitHost.LATIN_1 + "a=café\nb=1\n"));
            follow(host, namespace, "'edits': 'commit', ");
            String before = host.read("orders.properties");

            roster(0, "config set orders b=2");

            assertThat(host.read("orders.properties")).isEqualTo(before.replace("b=1", "b=2"));
            assertThat(roster(1, "config set orders b=订单")).contains("ISO 8859-1");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void aProjectGivesTheItemsOfItsApplications() throws IOException {
        save("shop/pom.xml", "<project/>");
        save("shop/compose.yaml", "services: {}");
        save("shop/order-service/pom.xml", "<project/>");
        save("shop/order-service/src/main/resources/application.yml", "spring.application.name: ${NAME:orders}");
        save("shop/order-service/src/main/resources/application-prod.yml", "a: 1");
        save("shop/order-service/src/main/resources/messages.properties", "a=1");
        save("shop/order-service/src/test/resources/application.yml", "a: [");
        save("shop/order-service/target/classes/application.yml", "a: [");
        save("shop/stock/build.gradle.kts", "");
        save("shop/stock/src/main/resources/config/application.properties", "a=1");
        save("bare.zip",
                zip(Map.of("src/main/resources/application.yml", "spring.application.name: mail".getBytes(UTF_8))));

        assertThat(roster(1, "config check ./shop/order-service/src/main/resources/application-prod.yml"))
                .contains("spring.application.name");
        assertThat(roster(0, "config import ./shop")).contains("messages.properties", "3 created");
        roster(0, "config import ./bare.zip");

        assertThat(items(namespace)).containsExactly("mail", "orders", "orders-prod", "stock");
        roster(0, "config diff ./shop/order-service/src/main/resources ./shop/stock --exit-code");
        roster(0, "config diff ./shop/order-service/src/main/resources/application.yml --exit-code");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "prod", "test"})
    void filesOfOneNameGiveWhatSpringGives(String profile) throws IOException {
        String resources = "orders/src/main/resources/";
        save(resources + "application.yaml", "one: yaml\ntwo: yaml\nthree: yaml\nfour: yaml");
        save(resources + "application.yml", """
                ---
                two: yml
                three: yml
                text: |
                  a
                ---
                spring.config.activate.on-profile: prod
                three: yml for prod
                two: yml for prod
                """);
        save(resources + "application.properties", """
                ! old style\r
                three = properties
                version: 1.10
                on=yes
                empty
                list[]=a,b
                map[a.b]=\\u00fc "quoted" \\\\ # no comment
                long=a\\
                  # continued\\
                  b
                four=first
                four=second
                #---
                spring.config.activate.on-profile=test
                one=properties for test
                """);
        save(resources + "config/application.yml", "four: config");
        Map<String, String> expected = springReads(profile,
                "file:%1$s/,file:%1$s/config/".formatted(folder.resolve(resources)));

        roster(0, "config import ./orders");

        assertThat(effective(profile)).isEqualTo(expected).containsEntry("three", "properties");
        assertThat(items(namespace)).containsExactly("orders");
    }

    @Test
    void gitSyncJoinsFilesOfOneNameAndKeepsTheirItems() throws IOException {
        String properties = "! Gr\\u00fc\r\nboth = properties\r\nurl=http\\://a\r\nlist[]=a, b,c\r\n";
        try (GitHost host = new GitHost()) {
            host.commit(Map.of("orders.properties", properties, "orders.yaml", "old: yaml\nonly: yaml", "orders.yml",
                    "both: yml\nonly: yml\n---\nspring.config.activate.on-profile: prod\nboth: prod\nonly: prod\n"));
            follow(host, namespace, "'edits': 'commit', ");
            assertGivesWhatSpringGives(host);
            assertThat(items(namespace)).containsExactly("orders", "orders.yaml", "orders.yml");
            roster(0, "config diff ./repo --exit-code");
            roster(0, "config diff ./repo/orders.properties --exit-code");
            roster(0, "config export ./out");
            assertThat(Files.readString(folder.resolve("out/orders.properties"))).isEqualTo(properties);

            roster(0, "config set orders both=edited");
            assertThat(host.read("orders.properties")).isEqualTo(properties.replace("properties", "edited"));
            assertGivesWhatSpringGives(host);
            roster(0, "config rollback orders --to=1");
            assertThat(host.read("orders.properties")).isEqualTo(properties);
            assertThat(roster(1, "config set orders old=edited")).contains("only the file orders.properties");
            roster(0, "config set orders.yaml old=edited");
            assertGivesWhatSpringGives(host);

            host.commit(Map.of("orders.yml", "only: pushed\n", "orders.yaml", "old: ["));
            admin().ok("POST", "/git/fetch", "");
            assertThat(effective("")).containsEntry("only", "yml").containsEntry("old", "edited");
            host.commit(Map.of("orders.yaml", "old: mended\n"));
            assertGivesWhatSpringGives(host);
            host.commit(Map.of("orders.yml", GitHost.DELETED, "orders.yaml", GitHost.DELETED));
            admin().ok("POST", "/git/fetch", "");
            assertThat(admin().content("orders")).isEqualTo(host.read("orders.properties"));
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    private void assertGivesWhatSpringGives(GitHost host) throws IOException {
        admin().ok("POST", "/git/fetch", "");
        Files.createDirectories(folder.resolve("repo/.git"));
        for (String extension : List.of(".properties", ".yml", ".yaml")) {
            save("repo/orders" + extension, host.read("orders" + extension));
            save("spring/application" + extension, host.read("orders" + extension));
        }
        for (String profile : List.of("", "prod")) {
            assertThat(effective(profile)).isEqualTo(springReads(profile, "file:" + folder.resolve("spring") + "/"));
        }
    }

    private static Map<String, String> springReads(String profile, String locations) {
        StandardEnvironment spring = new StandardEnvironment();
        spring.getPropertySources().stream().toList().forEach(one -> spring.getPropertySources().remove(one.getName()));
        spring.getPropertySources().addFirst(new MapPropertySource("test", Map.of("spring.profiles.active", profile,
                "spring.config.location", locations)));
        ConfigDataEnvironmentPostProcessor.applyTo(spring);
        Map<String, String> expected = new TreeMap<>();
        spring.getPropertySources().stream().filter(OriginTrackedMapPropertySource.class::isInstance)
                .flatMap(source -> Stream.of(((OriginTrackedMapPropertySource) source).getPropertyNames()))
                .forEach(name -> expected.put(name, spring.getProperty(name)));
        expected.remove("spring.config.activate.on-profile");
        return expected;
    }

    private Map<String, String> effective(String profile) {

        Map<String, String> effective = new TreeMap<>();
        admin().read("/effective-config?application=orders&profiles=" + profile).get("properties")
                .forEach(one -> effective.put(one.get("name").asString(), one.at("/chosen/value").asString()));
        effective.remove("spring.config.activate.on-profile");
        return effective;
    }

    @Test
    void oneOfTwoFilesDoesNotReplaceTheirItem() throws IOException {
        save("mail.yml", "a: 1\n");
        save("mail.properties", "b=2\n");
        roster(0, "config publish ./mail.properties ./mail.yml");
        save("mail.properties", "b=3\n");

        assertThat(roster(1, "config publish ./mail.properties --force"))
                .contains("mail.yml and mail.properties together");
        assertThat(roster(0, "config publish ./mail.properties ./mail.yml")).contains("mail version 2");
        save("mail.properties", "b=3\nc=\\u12");
        assertThat(roster(1, "config check ./mail.yml ./mail.properties")).contains("mail.properties:2:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"import", "publish"})
    void anExportHasTheFilesThatCameIn(String command) throws IOException {
        Map<String, String> files = Map.of("application.yml", "a: 1\r\n", "application.properties",
                "# Grüße\nb=2\n\n#---\nspring.config.activate.on-profile=prod\nurl=http://a?b=c\n", "shop.yaml", "a: 2",
                "orders/application-prod.yml", "a:   3\n", "orders/nginx.conf", "listen 80;\n", "limits.json", "[1]",
                "mail.yml", "a: 1", "mail.properties", """
                        ! old style\r
                        #! both
                          # indented
                        password = {secret}hunter22\r
                          url:http\\://a\\=b  \r
                        empty
                        with\\ space   \\u00fc "a" \\"b\\" \\\\ \\t # it's
                        long=a,\\
                            b
                        !---
                        last=1""");
        for (Map.Entry<String, String> file : files.entrySet()) {
            save("in/" + file.getKey(), file.getValue());
        }
        roster(0, "config " + command + " ./in");
        admin().ok("PUT", "/configs/shop/schema", "{'schema': '{}'}");

        assertThat(roster(0, "config export ./out")).contains(files.size() + 2 + " files");

        for (Map.Entry<String, String> file : files.entrySet()) {
            assertThat(Files.readString(folder.resolve("out/" + file.getKey())).replaceAll("\\{cipher}.*",
                    "{secret}hunter22"))
                    .isEqualTo(file.getValue());
        }
        assertThat(folder.resolve("out/mail.properties")).content().doesNotContain("hunter22");
        assertThat(roster(0, "config import ./out")).contains("0 changed, 6 unchanged");
    }

    @Test
    void anExportHasTheNamesOfPublishedFiles() throws IOException {
        Files.createDirectory(folder.resolve(".git"));
        for (String file : List.of("orders/application.yml", "shop.yml", "draft.yml")) {
            save(file, "a: 1");
        }
        roster(0, "config publish ./orders/application.yml ./shop.yml");
        save("draft.yml", "a: 2");
        roster(0, "config publish ./draft.yml --item=shop --force");

        roster(0, "config export ./out");

        assertThat(folder.resolve("out/orders/application.yml")).hasContent("a: 1");
        assertThat(folder.resolve("out/shop.yml")).hasContent("a: 2");
    }

    @Test
    void anImportWarnsAboutTheChangeAndCountsOlderWarnings() throws IOException {
        save("a.yml", "OLD_NAME: 1\n");
        assertThat(roster(0, "config import ./a.yml")).contains("OLD_NAME is written like");
        save("a.yml", "NEW_NAME: 1\nOLD_NAME: 1\n");

        assertThat(roster(0, "config import ./a.yml --conflict=new_version"))
                .contains("NEW_NAME is written like", "1 older warning").doesNotContain("OLD_NAME");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../b.yml", ".roster.yml", "A.yaml", "a.yaml/b.yml", "b.json"})
    void anExportIgnoresAnUnusableFileLabel(String label) throws IOException {
        admin().publish("a", "yaml", "a: 1");
        admin().publish("b", "yaml", "b: 1");
        admin().ok("PUT", "/configs/b/details", "{'labels': {'file': '" + label + "'}}");

        roster(0, "config export ./out");

        assertThat(folder.resolve("out").toFile().list()).containsExactlyInAnyOrder(".roster.yml", "a.yaml", "b.yaml");
    }

    @Test
    void aNewItemThatIsNamedLikeAFileGetsAQuestion() throws IOException {
        save("a.yml", "a: 1");

        assertThat(roster(1, "config publish ./a.yml --item=payments.yml")).contains("no starter reads",
                "the item payments");
        roster(0, "config publish ./a.yml --item=payments.yml --keep-extensions");
        roster(0, "config publish ./a.yml --item=payments.yml");

        assertThat(roster(1, "config set mail.yml a=1 --create")).contains("no starter reads", "the item mail");
        roster(0, "config set mail.yml a=1 --create --keep-extensions");
        roster(0, "config set mail.yml a=2 --create");
    }

    private JsonNode follow(GitHost host, String in, String settings) {
        admin().in(in).ok("PUT", "/git", "{" + settings
                + "'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}");
        return admin().in(in).ok("POST", "/git/fetch", "");
    }

    /** Imports what can be imported, and returns the preview. */
    private String upload(Browser browser, String in, Map<String, byte[]> files) {
        send(json(asAdmin("/api/v1/environments/" + in), "PUT", "{}"));
        Element form = browser.open("/console/ns/" + in + "/imports").expectFirst("form[enctype]");
        Document preview = submit(browser, form, Map.of(), files);
        for (Element button : preview.select("button[name=do][value=publish]")) {
            Map<String, String> fields = new HashMap<>(Map.of("do", "publish"));
            button.closest("form").select("[type=hidden]").forEach(one -> fields.put(one.attr("name"), one.val()));
            submit(browser, button.closest("form"), fields, Map.of());
        }
        return preview.text();
    }

    /** Sends files as a browser does, which gives those of a folder their paths as names. */
    private Document submit(Browser browser, Element form, Map<String, String> fields, Map<String, byte[]> files) {
        StringBuilder body = new StringBuilder();
        String part = "--part\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
        fields.forEach((name, value) -> body.append(part.formatted(name, "", value)));
        files.forEach((name, bytes) -> body
                .append(part.formatted("archive", "; filename=\"" + name + "\"", new String(bytes, ISO_8859_1))));
        String cookies = browser.cookies().entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
        return Jsoup.parse(send(get(form.attr("action")).header("Cookie", cookies)
                .header("Content-Type", "multipart/form-data; boundary=part")
                .POST(HttpRequest.BodyPublishers.ofString(body + "--part--\r\n", ISO_8859_1))).body());
    }

    private List<String> items(String in) {
        return admin().in(in).read("/configs").get("items").valueStream().map(item -> item.get("name").asString())
                .toList();
    }

    private void save(String path, String text) throws IOException {
        save(path, text.getBytes(UTF_8));
    }

    private void save(String path, byte[] bytes) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.write(folder.resolve(path), bytes);
    }

    private static byte[] zip(Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
