package dev.roster.spring.metadata;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/**
 * Lists the constants of the enums that properties have as types, which Spring's metadata leaves to the IDE. It reads
 * class files and loads no class.
 */
final class EnumHints {
    private static final Pattern TYPE = Pattern.compile("\"type\"\\s*:\\s*\"([^\"]+)\"");

    /** Also ensures that names need no escaping in JSON. */
    private static final Pattern NAME = Pattern.compile("[\\w.$]+");

    private static final int MAX_CONSTANTS = 100;

    private EnumHints() {}

    /** Returns a metadata file with a hint for each enum, named by its type; empty if there is no enum. */
    static Optional<byte[]> file(List<byte[]> files, Collection<String> furtherTypes, ClassLoader loader)
            throws IOException {
        Stream<String> declared = files.stream().flatMap(
                file -> TYPE.matcher(new String(file, StandardCharsets.UTF_8)).results().map(found -> found.group(1)));
        Set<String> classes = Stream.concat(declared, furtherTypes.stream())
                .flatMap(type -> NAME.matcher(type).results()).map(found -> found.group())
                .collect(Collectors.toCollection(TreeSet::new));
        StringJoiner hints = new StringJoiner(",", "{\"hints\":[", "]}").setEmptyValue("");
        for (String name : classes) {
            List<String> constants = constants(name, loader);
            if (!constants.isEmpty()) {
                hints.add(constants.stream().map(constant -> "{\"value\":\"" + constant + "\"}")
                        .collect(Collectors.joining(",", "{\"name\":\"" + name + "\",\"values\":[", "]}")));
            }
        }
        return hints.length() == 0 ? Optional.empty() : Optional.of(hints.toString().getBytes(StandardCharsets.UTF_8));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<String> constants(String className, ClassLoader loader) throws IOException {
        List<String> constants = new ArrayList<>();
        try (InputStream in = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            if (in != null) {
                new ClassReader(in).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                    @Override
                    public @Nullable FieldVisitor visitField(int access, String name, String descriptor,
                            @Nullable String signature, @Nullable Object value) {
                        if ((access & Opcodes.ACC_ENUM) != 0 && NAME.matcher(name).matches()
                                && constants.size() < MAX_CONSTANTS) {
                            constants.add(name.toLowerCase(Locale.ROOT).replace('_', '-'));
                        }
                        return null;
                    }
                }, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // A class file that is too new or damaged only costs its hints.
            return List.of();
        }
        return constants;
    }
}
