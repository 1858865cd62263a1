package dev.roster.benchmarks.company;

import static dev.roster.benchmarks.company.Shape.PRODUCTION;

import dev.roster.benchmarks.measure.HttpCalls;
import dev.roster.benchmarks.measure.JvmMeter;
import dev.roster.benchmarks.measure.JvmMeter.Use;
import dev.roster.benchmarks.measure.Ports;
import dev.roster.benchmarks.measure.Visitor;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A company at work on running servers: it takes the steps of operations, and measures what they cost all members together. */
final class Workday implements AutoCloseable {
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)(?:\\((\\w+)\\))?");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<JvmMeter> meters = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private final List<byte[]> responses = new ArrayList<>();
    private final Shape shape;
    private final Documents documents;
    private final Path jar;
    private final Path directory;
    private final URI address;
    private final Client admin;
    private final Client developer;
    private final Visitor adminPages;
    private final Visitor developerPages;
    private final Instances instances;
    private final CommandLine commandLine;
    private final GitHost git;
    private @Nullable Client agent;
    private @Nullable JvmMeter agentMeter;
    private long number = 10_000;

    Workday(Servers cluster, Client admin, Shape shape, Path jar, Path directory) throws Exception {
        this.admin = admin;
        this.shape = shape;
        this.jar = jar;
        this.directory = directory;
        documents = new Documents(shape);
        address = cluster.address();
        for (RosterProcess member : cluster.members()) {
            meters.add(open(new JvmMeter(member.pid())));
        }
        developer = admin.asUser(Company.DEVELOPER, Company.PASSWORD);
        adminPages = open(new Visitor(address));
        adminPages.signIn("admin", cluster.adminPassword());
        developerPages = open(new Visitor(address));
        developerPages.signIn(Company.DEVELOPER, Company.PASSWORD);
        instances = open(new Instances(admin, shape));
        instances.start();
        commandLine = open(new CommandLine(jar, Files.createDirectory(directory.resolve("lib"))));
        git = open(new GitHost(Files.createDirectory(directory.resolve("git"))));
        Files.writeString(directory.resolve("token"), admin.authorization().substring("Bearer ".length()));
        Instant then = Instant.parse(admin.call("GET", "/namespaces/" + PRODUCTION + "/configs/"
                + shape.applications().getLast() + "/versions?limit=2", null).at("/items/1/publishedAt").asString());
        variables.putAll(
                Map.of("then", then.toString(), "thenLocal", then.atOffset(ZoneOffset.UTC).toLocalDateTime().toString(),
                        "format", shape.format(), "FORMAT", shape.format().toUpperCase(Locale.ROOT), "folder",
                        directory.toString(), "repository", git.url()));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    double liveMegabytes() {
        return meters.stream().mapToDouble(JvmMeter::liveMegabytes).max().orElseThrow();
    }

    /** Returns the cost of the steps that are not in parentheses. */
    Use measure(Operation operation) throws Exception {
        instances.reportIfDue();
        number++;
        responses.clear();
        Use use = Use.NONE;
        for (String step : operation.steps()) {
            if (step.startsWith("(")) {
                take(step.substring(1, step.length() - 1));
                continue;
            }
            List<JvmMeter> all = step.startsWith("agent ") ? withAgent() : meters;
            all.forEach(JvmMeter::lap);
            take(step);
            use = all.stream().map(JvmMeter::lap).reduce(use, Use::plus);
        }
        return use;
    }

    private void take(String step) throws Exception {
        String[] words = step.split(" ", 2);
        switch (words[0]) {
            case "developer" -> request(developer, developerPages, words[1]);
            case "agent" -> {
                withAgent();
                request(Objects.requireNonNull(agent), adminPages, words[1]);
            }
            case "roster" ->
                commandLine.run(List.of(expand(words[1] + " --url=" + address + " --token-file=$folder/token")
                        .split(" ", -1)));
            case "REPORT" -> instances.report(PRODUCTION);
            case "WAIT" -> Thread.sleep(1000);
            case "WRITE" -> variables.put("files", write(Files.createDirectories(directory.resolve("files")),
                    shape.applications().stream().skip(6).limit(shape.applications().size() / 3).toList()));
            case "COMMIT" -> {
                write(directory.resolve("git"), words.length == 1 ? shape.applications() : List.of(words[1]));
                git.commit();
            }
            default -> request(admin, adminPages, step);
        }
    }

    private void request(Client client, Visitor visitor, String step) throws IOException, InterruptedException {
        String[] words = step.split(" ", 3);
        boolean isPage = words[0].equals("PAGE") || words[0].equals("FORM");
        String path = expand(words[1]).replace("~", (isPage ? "/ns/" : "/namespaces/") + PRODUCTION);
        switch (words[0]) {
            case "PAGE" -> visitor.send(visitor.page(path));
            case "FORM" ->
                visitor.send(visitor.form(path, Stream.of(words[2].split("&")).map(field -> field.split("=", 2))
                        .collect(Collectors.toMap(field -> field[0], field -> expand(field[1])))));
            case "UPLOAD" -> client.bytes("POST", path, Client.json(responses.getLast()).isObject()
                    ? Client.json(responses.getLast())
                    : responses.getLast());
            default -> responses.add(client.bytes(words[0], path, words.length < 3 ? null : expand(words[2], true)));
        }
    }

    private String expand(String template) {
        return expand(template, false);
    }

    private String expand(String template, boolean isJson) {
        return VARIABLE.matcher(template).replaceAll(match -> {
            String value = switch (match.group(1)) {
                case "n" -> "" + number;
                case "text" -> documents.text(match.group(2), PRODUCTION, number);
                case String name when name.startsWith("_") -> responses.stream()
                        .map(body -> Client.json(body).findPath(name.substring(1))).filter(JsonNode::isValueNode)
                        .findFirst().orElseThrow().asString();
                default -> Objects.requireNonNull(variables.get(match.group(1)), match.group());
            };
            String quoted = isJson ? Client.JSON.writeValueAsString(value) : '"' + value + '"';
            return Matcher.quoteReplacement(quoted.substring(1, quoted.length() - 1));
        });
    }

    private String write(Path folder, List<String> items) throws IOException {
        List<String> files = new ArrayList<>();
        for (String item : items) {
            String text = documents.text(item, PRODUCTION, number);
            // Git sync rejects a secret in plain text.
            files.add(Files.writeString(folder.resolve(item + "." + shape.format()),
                    folder.endsWith("git") ? text.replaceAll("(?m)^.*\\{secret}.*\n", "") : text).toString());
        }
        return String.join(" ", files);
    }

    private List<JvmMeter> withAgent() throws IOException {
        JvmMeter meter = agentMeter;
        if (meter == null) {
            int port = FreePorts.next();
            List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
            command.addAll(List.of(Servers.QUICK_COMPILER.split(",", -1)));
            command.addAll(List.of("-jar", jar.toString(), "agent", "--roster.agent.servers=" + address,
                    "--roster.agent.port=" + port, "--roster.agent.cache.directory=" + directory.resolve("agent")));
            Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(directory.resolve("agent.log").toFile()).start();
            open(() -> process.destroyForcibly().waitFor());
            Ports.awaitListener(port);
            agent = new Client(open(new HttpCalls(URI.create("http://127.0.0.1:" + port))), admin.authorization(),
                    admin.isOwnBuild());
            meter = open(new JvmMeter(process.pid()));
            agentMeter = meter;
        }
        return Stream.concat(meters.stream(), Stream.of(meter)).toList();
    }

    @Override
    public void close() {
        for (AutoCloseable resource : opened) {
            try {
                resource.close();
            } catch (Exception e) {
                System.err.println("Not closed: " + e);
            }
        }
    }
}
