package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random sequences of grants and requests, judged by a model that looks at every grant each time. */
class GrantsModelTest {

    private static final int SEQUENCES = 2_000;
    private static final int STEPS = 30;
    private static final List<NamespaceName> NAMESPACES = List.of(new NamespaceName("shop"),
            new NamespaceName("stock"));
    private static final List<String> NAMES = List.of("a", "ab", "abc", "b");
    private static final List<UserName> USERS = List.of(new UserName("u0"), new UserName("u1"));
    private static final UserName TEAM = new UserName("team");
    private static final List<Role> GRANTED = List.of(Role.READER, Role.APPLICATION, Role.EDITOR);

    private final SecurityFixture fixture = new SecurityFixture();
    private final Grants grants = new Grants(fixture.store, fixture);
    private final Groups groups = new Groups(fixture.store, fixture);

    private final Map<Grantee, Map<NamespaceName, List<Grant>>> granted = new HashMap<>();
    private final Map<UserName, Role> roles = new HashMap<>();
    private TreeSet<UserName> members = new TreeSet<>();

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void decidesAsTheModelDoes() {
        long seed = Long.getLong("roster.seed", System.nanoTime());
        Random random = new Random(seed);
        USERS.forEach(user -> {
            fixture.user(user.value(), Role.NONE);
            roles.put(user, Role.NONE);
        });
        groups.put(ADMIN, TEAM, null, null);
        int differences = 0;
        int requests = 0;
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            change(random);
            for (int step = 0; step < STEPS; step++) {
                UserName user = any(random, USERS);
                Role needed = any(random, List.of(Role.READER, Role.APPLICATION, Role.EDITOR, Role.ADMIN));
                AccessScope place = place(random);
                boolean expected = mayByTheModel(user, needed, place);
                Caller caller = fixture.logIn(user.value(), PASSWORD);
                requests++;
                if (caller.may(needed, place) != expected) {
                    differences++;
                    System.out.printf("seed %d: %s %s %s, by the model %s, granted %s%n", seed, user, needed, place,
                            expected, granted);
                }
            }
        }
        System.out.printf("seed %d: %d changes, %d requests, %d differences%n", seed, SEQUENCES, requests, differences);
        assertThat(differences).as("seed %d", seed).isZero();
    }

    private void change(Random random) {
        NamespaceName where = any(random, NAMESPACES);
        switch (random.nextInt(6)) {
            case 0 -> {
                UserName user = any(random, USERS);
                Role role = random.nextInt(4) == 0 ? any(random, GRANTED) : Role.NONE;
                fixture.users.put(ADMIN, user, role, null);
                roles.put(user, role);
            }
            case 1 -> {
                members = new TreeSet<>(USERS.subList(0, random.nextInt(USERS.size() + 1)));
                groups.put(ADMIN, TEAM, null, members);
            }
            default -> {
                Grantee holder = random.nextInt(3) == 0 ? Grantee.ofGroup(TEAM) : Grantee.of(any(random, USERS));
                List<Grant> all = new ArrayList<>();
                for (int left = random.nextInt(4); left > 0; left--) {
                    all.add(grant(random));
                }
                grants.put(ADMIN, where, holder, all, null);
                granted.computeIfAbsent(holder, _ -> new HashMap<>()).put(where, all);
            }
        }
    }

    private static Grant grant(Random random) {
        if (random.nextInt(5) == 0) {
            return new Grant(random.nextBoolean() ? Role.ADMIN : any(random, GRANTED));
        }
        String name = switch (random.nextInt(3)) {
            case 0 -> null;
            case 1 -> any(random, NAMES);
            default -> any(random, NAMES) + "*";
        };
        return new Grant(any(random, GRANTED), any(random, List.of(Kind.values())), name);
    }

    private static AccessScope place(Random random) {
        NamespaceName where = any(random, NAMESPACES);
        Kind kind = any(random, List.of(Kind.values()));
        return switch (random.nextInt(8)) {
            case 0 -> AccessScope.EVERYWHERE;
            case 1 -> AccessScope.of(where);
            case 2 -> AccessScope.every(kind, where);
            default -> AccessScope.of(kind, where, any(random, NAMES));
        };
    }

    private boolean mayByTheModel(UserName user, Role needed, AccessScope place) {
        if (roles.getOrDefault(user, Role.NONE).ordinal() >= needed.ordinal()) {
            return true;
        }
        List<Grant> all = new ArrayList<>(grantsOf(Grantee.of(user), place.namespace()));
        if (members.contains(user)) {
            all.addAll(grantsOf(Grantee.ofGroup(TEAM), place.namespace()));
        }
        return all.stream().anyMatch(grant -> grant.role().ordinal() >= needed.ordinal() && covers(grant, place));
    }

    private List<Grant> grantsOf(Grantee holder, @Nullable NamespaceName namespace) {
        return namespace == null
                ? List.of()
                : granted.getOrDefault(holder, Map.of()).getOrDefault(namespace, List.of());
    }

    private static boolean covers(Grant grant, AccessScope place) {
        String pattern = grant.name();
        String name = place.name();
        if (grant.kind() == null) {
            return true;
        }
        if (grant.kind() != place.kind()) {
            return false;
        }
        return pattern == null || (name != null && (pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern)));
    }
}
