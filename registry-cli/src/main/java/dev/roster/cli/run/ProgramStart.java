package dev.roster.cli.run;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Starts the program with the caller's environment, restoring what the launcher's shell and the JVM would lose. */
final class ProgramStart {
    /** Set by client.sh: one variable per line in Base64, with NUL for a line break. */
    private static final String INHERITED = VariableSelection.OWN_PREFIX + "INHERITED";

    private ProgramStart() {}

    static Process start(List<String> command, Map<String, String> values) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).inheritIO();
        builder.command().replaceAll(ProgramStart::reachable);
        // Variables that are left untouched keep their bytes, whatever the locale.
        Map<String, String> environment = builder.environment();
        Map<String, String> changed = lostVariables(environment);
        changed.putAll(values);
        environment.putAll(changed);
        environment.keySet().removeIf(name -> name.toUpperCase(Locale.ROOT).startsWith(VariableSelection.OWN_PREFIX));
        changed.keySet().retainAll(environment.keySet());
        if (!writesUnicode() && !changed.values().stream().allMatch(US_ASCII.newEncoder()::canEncode)) {
            builder.command().addAll(0, List.of("/bin/sh", "-c", decoder(environment, changed), "roster"));
        }
        return builder.start();
    }

    /** Java closes all but the standard streams in a child, so the file of a shell's {@code <(…)} is opened through ours. */
    private static String reachable(String argument) {
        String own = "/proc/" + ProcessHandle.current().pid() + "/fd/";
        return Files.isDirectory(Path.of(own))
                ? argument.replaceFirst("^(-[\\w-]+=)?/(?:dev|proc/self)/fd/([3-9]|\\d{2,})$", "$1" + own + "$2")
                : argument;
    }

    private static Map<String, String> lostVariables(Map<String, String> environment) {
        Map<String, String> lost = new HashMap<>();
        String lines = new String(Base64.getMimeDecoder().decode(environment.getOrDefault(INHERITED, "")), UTF_8);
        for (String line : lines.split("\n", -1)) {
            String[] variable = line.replace('\0', '\n').split("=", 2);
            if (variable.length == 2 && !variable[1].equals(environment.get(variable[0]))) {
                lost.put(variable[0], variable[1]);
            }
        }
        return lost;
    }

    /** Under LANG=C Java writes '?' for all but ASCII. */
    private static boolean writesUnicode() {
        return ChildProcess.WINDOWS
                || (Charset.defaultCharset().equals(UTF_8) && "UTF-8".equals(System.getProperty("sun.jnu.encoding")));
    }

    /** Encodes the changed variables, and returns a script that decodes them and becomes the program. */
    private static String decoder(Map<String, String> environment, Map<String, String> changed) {
        StringBuilder script = new StringBuilder();
        List<String> carriers = new ArrayList<>();
        Map.copyOf(environment).forEach((name, value) -> {
            boolean shellKeeps = name.matches("[A-Za-z_]\\w*");
            if (shellKeeps && !changed.containsKey(name)) {
                return;
            }
            String carrier = shellKeeps ? name : VariableSelection.OWN_PREFIX + carriers.size();
            environment.put(carrier, octal(shellKeeps ? value : name + "=" + value));
            // The dot protects trailing line breaks.
            script.append("NAME=$(printf %b. \"$NAME\"); NAME=${NAME%.}; ".replace("NAME", carrier));
            if (!shellKeeps) {
                carriers.add(carrier);
                script.append("set -- \"$NAME\" \"$@\"; unset NAME; ".replace("NAME", carrier));
            }
        });
        return script + (carriers.isEmpty() ? "exec \"$@\"" : "exec /usr/bin/env -- \"$@\"");
    }

    private static String octal(String value) {
        StringBuilder text = new StringBuilder();
        for (byte one : value.getBytes(UTF_8)) {
            text.append(one < 0 || one == '\\' ? "\\0" + Integer.toOctalString(one & 0xff) : Character.toString(one));
        }
        return text.toString();
    }
}
