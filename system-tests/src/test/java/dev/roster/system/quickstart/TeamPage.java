package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The blocks of {@code docs/start/team.md}, and a shell with the command line's download that runs them. */
final class TeamPage {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^(<!-- not run: [^\\n]+-->\\n)?```(\\w+)\\n(.*?)^```");
    private static final Pattern HEADING = Pattern.compile("(?m)^## ");

    private final Path home;
    private final String text;
    private final Set<String> unused;

    /** @param examples the real addresses by those of the page */
    TeamPage(Path home, Map<String, String> examples) throws IOException, InterruptedException {
        this.home = home;
        String page = Files.readString(PROJECT.resolve("docs/start/team.md"));
        for (Map.Entry<String, String> example : examples.entrySet()) {
            assertThat(page).contains(example.getKey());
            page = page.replace(example.getKey(), example.getValue());
        }
        this.text = page;
        this.unused = blocks(text).map(block -> block.group(3)).collect(Collectors.toCollection(HashSet::new));
        shell(0, Map.of(), "tar -xzf " + PROJECT + "/registry-cli/target/roster-cli-*.tar.gz --strip-components=1");
    }

    private static Stream<MatchResult> blocks(String text) {
        return BLOCK.matcher(text).results().filter(block -> block.group(1) == null);
    }

    /** Returns the block that begins with a comment of this path. */
    String file(String path) {
        return use(blocks(text).map(block -> block.group(3)).filter(block -> block.startsWith("# " + path + "\n")));
    }

    /** Returns the commands below a heading. */
    String commands(String heading) {
        return use(HEADING.splitAsStream(text).filter(section -> section.startsWith(heading + "\n"))
                .flatMap(TeamPage::blocks).filter(block -> block.group(2).equals("sh")).map(block -> block.group(3)));
    }

    private String use(Stream<String> found) {
        List<String> blocks = found.toList();
        assertThat(blocks).hasSize(1);
        unused.remove(blocks.getFirst());
        return blocks.getFirst();
    }

    Set<String> unusedBlocks() {
        return unused;
    }

    long countCommands() {
        return text.lines().filter(line -> line.matches(" *(roster|helm) .*")).count();
    }

    long countTerms() {
        return text.lines().filter(line -> line.matches("\\| [a-z].*")).count();
    }

    /** Runs a script that stops at its first failure, as the job of a pipeline does, and returns its output. */
    String shell(int code, Map<String, String> variables, String script) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().clear();
        shell.environment().putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin:" + System.getenv("PATH"),
                "JAVA_HOME", System.getProperty("java.home")));
        shell.environment().putAll(variables);
        Process process = shell.start();
        try {
            process.getOutputStream().close();
            boolean ended = process.waitFor(Duration.ofMinutes(6));
            String said = Files.readString(output);
            System.out.printf("%tT $ %s%n%s", LocalTime.now(ZoneOffset.UTC), script, said);
            assertThat(ended ? process.exitValue() : -1).as("%s%n%s", script, said).isEqualTo(code);
            return said;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
