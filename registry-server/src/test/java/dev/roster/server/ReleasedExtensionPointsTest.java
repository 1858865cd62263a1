package dev.roster.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.boot.RosterServer;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Servers that people have extended as {@code docs/operating/encryption-keys.md} says go on working: what they may use of ours has all
 * members that it had in each released version, and wants no more of them.
 */
class ReleasedExtensionPointsTest {
    private static final List<Class<?>> OFFERED = List.of(RosterServer.class, KeyWrapping.class,
            KeyWrapping.Wrapped.class,
            MasterKeyUnavailableException.class, Value.class);

    @ParameterizedTest
    @ValueSource(strings = {"d517db3", "ad65d1c", "c92b3094"})
    void keepTheirMembers(String release) throws IOException {
        Set<String> released = read("/released/extension-points-" + release + ".txt");
        Set<String> now = members();

        assertThat(released).hasSizeGreaterThan(20);
        assertThat(now).containsAll(released);
        assertThat(now.stream().filter(member -> member.contains(" abstract "))).as("what has to be implemented")
                .isSubsetOf(released);
    }

    private static Set<String> members() {
        Set<String> members = new TreeSet<>();
        for (Class<?> type : OFFERED) {
            Stream.<Executable>concat(Arrays.stream(type.getMethods()), Arrays.stream(type.getConstructors()))
                    .filter(member -> member.getDeclaringClass() == type && !member.isSynthetic())
                    .forEach(member -> members.add(Modifier.isFinal(member.getModifiers())
                            ? member.toGenericString().replace(" final ", " ")
                            : member.toGenericString()));
        }
        return members;
    }

    private static Set<String> read(String resource) throws IOException {
        try (InputStream in = Objects
                .requireNonNull(ReleasedExtensionPointsTest.class.getResourceAsStream(resource))) {
            return new TreeSet<>(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
    }

    /** Prints the members of a version that is about to be released. */
    public static void main(String[] arguments) {
        members().forEach(System.out::println);
    }
}
