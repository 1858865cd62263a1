package dev.roster.system.packaging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new library may need a module that the run time of the packages lacks, and would say so only when somebody uses it. */
@Tag("e2e")
class RuntimeModulesIT {
    private static final List<String> BEGINNINGS = List.of("java", "jdk", "sun.", "sun/", "com.sun", "com/sun",
            "org/w3c", "org/xml", "org/ietf");

    private final Map<String, String> moduleOfPackage = new HashMap<>();
    private final Map<String, String> firstUser = new TreeMap<>();

    @Test
    void everyModuleThatAClassNamesIsThereOrLeftOutOnPurpose() throws IOException {
        ModuleFinder jdk = ModuleFinder.ofSystem();
        jdk.findAll().forEach(module -> module.descriptor().packages()
                .forEach(name -> moduleOfPackage.put(name, module.descriptor().name())));
        List<String> listed = Files.readAllLines(Program.PROJECT.resolve("packaging/modules")).stream()
                .map(line -> line.replaceFirst("#.*", "").strip()).filter(line -> !line.isEmpty()).toList();

        try (InputStream jar = Files.newInputStream(Program.SERVER_JAR)) {
            read(jar, "the server");
        }

        assertThat(firstUser).as("named only in a text").containsKey("jdk.naming.dns");
        Configuration.empty()
                .resolve(jdk, ModuleFinder.of(), listed.stream().filter(name -> !name.startsWith("-")).toList())
                .modules().forEach(module -> firstUser.remove(module.name()));
        firstUser.keySet().removeIf(name -> listed.contains("-" + name));
        assertThat(firstUser).as("modules that packaging/modules does not name").isEmpty();
    }

    private void read(InputStream jar, String name) throws IOException {
        ZipInputStream entries = new ZipInputStream(jar);
        for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
            if (entry.getName().endsWith(".jar")) {
                read(entries, entry.getName());
            } else if (entry.getName().endsWith(".class")) {
                note(new String(entries.readAllBytes(), ISO_8859_1), name + "!" + entry.getName());
            }
        }
    }

    /** Looks at the bytes, not at references: what is loaded by its name stands in a text. */
    private void note(String bytes, String user) {
        for (String beginning : BEGINNINGS) {
            for (int at = bytes.indexOf(beginning); at > 0; at = bytes.indexOf(beginning, at + 1)) {
                int end = at;
                while (end < bytes.length() && isOfPackage(bytes.charAt(end))) {
                    end++;
                }
                String module = moduleOfPackage.get(bytes.substring(at, end - 1).replace('/', '.'));
                if (module != null && end < bytes.length() && Character.isUpperCase(bytes.charAt(end))) {
                    firstUser.putIfAbsent(module, user);
                }
            }
        }
    }

    private static boolean isOfPackage(char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= '.' && letter <= '9');
    }
}
