package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.TrustedCertificates;
import dev.roster.server.doctor.Doctor;
import dev.roster.server.doctor.Machine;
import dev.roster.server.doctor.MemberAccess;
import dev.roster.server.doctor.Report;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Checks whether this machine and its settings can run a member. Its exit codes follow the common ones. */
@Command(name = "doctor", preprocessor = DoctorCommand.Settings.class, description = {
        "Checks settings, versions, memory, disk, clock, ports and certificates, and suggests fixes.",
        "Reads roster.yaml, the environment and --name=value as the server does. With credentials it also asks members.",
        "Exit code 0: all checks passed, 3: a warning, 4: a check failed."}, footer = "%nExample: bin/roster doctor --roster.data-dir=/var/lib/roster --token-file=reader.token")
final class DoctorCommand implements Callable<String>, IExitCodeGenerator {
    private static final int WARNING = 3;
    private static final int BAD = 4;

    @Option(names = "--format", paramLabel = "text|json", converter = Form.class, description = "The output format. Default: text.")
    private String format = "text";

    @Option(names = "--url", paramLabel = "ADDRESS", split = ",", description = "Members to query. Default: the one in the settings.")
    private List<String> urls = new ArrayList<>();

    @Option(names = "--user", paramLabel = "NAME", description = "The user name. Default: admin.")
    private String user = "admin";

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the user's password in its first line.")
    private @Nullable Path passwordFile;

    @Option(names = "--token-file", paramLabel = "FILE", description = "A file with a token in its first line, in place of user and password.")
    private @Nullable Path tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "Trusted CA certificates (PEM) for a server with TLS.")
    private @Nullable String caFile;

    private final List<String> settings = new ArrayList<>();
    private final SecureRandom random;
    private final Consumer<Environment> startCheck;
    private int exitCode;

    /** Extracts the server's settings from the arguments. Their names contain a dot; those of options do not. */
    static final class Settings implements IParameterPreprocessor {
        private static final Pattern SETTING = Pattern.compile("--[^=.]+\\.[^=]+=(?s:.*)");

        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec command, @Nullable ArgSpec argument,
                Map<String, Object> info) {
            List<String> found = List.copyOf(arguments).reversed().stream().filter(SETTING.asMatchPredicate()).toList();
            ((DoctorCommand) command.userObject()).settings.addAll(found);
            arguments.removeAll(found);
            return false;
        }
    }

    /** Validates the format name. */
    static final class Form implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (!List.of("text", "json").contains(value)) {
                throw new TypeConversionException("'" + value + "' is neither text nor json");
            }
            return value;
        }
    }

    DoctorCommand(SecureRandom random, Consumer<Environment> startCheck) {
        this.random = random;
        this.startCheck = startCheck;
    }

    @Override
    public String call() throws IOException, Refused {
        MemberAccess access = access();
        Report report = new Doctor(Machine.present(), InstantSource.system(), System::nanoTime, random, startCheck)
                .examine(new StandardEnvironment(), settings, access);
        exitCode = switch (report.verdict()) {
            case SKIPPED, GOOD -> 0;
            case WARNING -> WARNING;
            case BAD -> BAD;
        };
        return format.equals("json") ? report.json() : report.text();
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }

    /** Never tries a default password: an outdated one would count as a failed login. */
    private @Nullable MemberAccess access() throws IOException, Refused {
        List<URI> members = new ArrayList<>();
        for (String url : urls) {
            if (!url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?(/[\\w.~-]+)*/?")
                    || URI.create(url).getHost() == null) {
                throw new Refused("--url has '" + url.replaceFirst("//.*@", "//…@")
                        + "', expected scheme, host and port, such as https://roster-a.example.org:7400.");
            }
            members.add(URI.create(url.replaceFirst("/$", "")));
        }
        if (tokenFile != null) {
            String token = secret(tokenFile);
            if (!token.matches("[!-~]+")) {
                throw new Refused("The first line of " + tokenFile + " is not a token.");
            }
            return new MemberAccess(TrustedCertificates.httpClient(caFile), members, "Bearer " + token);
        }
        if (passwordFile != null) {
            return new MemberAccess(TrustedCertificates.httpClient(caFile), members, "Basic " + Base64.getEncoder()
                    .encodeToString((user + ":" + secret(passwordFile)).getBytes(StandardCharsets.UTF_8)));
        }
        if (!members.isEmpty()) {
            throw new Refused(
                    "--url needs credentials of a reader: --user=… with --password-file=…, or --token-file=….");
        }
        return null;
    }

    private static String secret(Path file) throws IOException, Refused {
        if (!Files.isRegularFile(file)) {
            throw new Refused("There is no file " + file + ". Name one with a password or a token.");
        }
        return Files.readString(file).strip().lines().findFirst().orElse("");
    }
}
