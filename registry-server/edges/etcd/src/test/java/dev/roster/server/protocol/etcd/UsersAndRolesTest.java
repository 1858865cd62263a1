package dev.roster.server.protocol.etcd;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.etcd.EtcdAuthentication.SignIn;
import dev.roster.server.protocol.etcd.EtcdRoles.Permission;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Groups;
import dev.roster.server.security.LoginRequirements;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecurityFixture;
import dev.roster.server.security.UserName;
import dev.roster.server.security.Users.PasswordRule;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UsersAndRolesTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final Grantee APP = Grantee.parse("group:app");
    private static final Permission READ_A = new Permission(KeyRange.prefix("/a/"), false);
    private static final Permission WRITE_B = new Permission(KeyRange.of(Key.of("/b")), true);

    private final SecurityFixture fixture = new SecurityFixture();
    private final Groups groups = new Groups(fixture.store, fixture);
    private final Grants grants = new Grants(fixture.store, fixture);
    private final EtcdRoles roles = new EtcdRoles(SHOP, groups, grants, new ReadFence(fixture.store));
    private final EtcdUsers users = users(PasswordRule.STRONG);

    @BeforeEach
    void giveEveARole() {
        users.add(ADMIN, "eve", PASSWORD);
        roles.add(ADMIN, "app");
        users.grant(ADMIN, "eve", "app");
    }

    @Test
    void permissionsAreGrantsOnKeysAndNothingElse() {
        roles.grant(ADMIN, "app", WRITE_B);
        roles.grant(ADMIN, "app", new Permission(READ_A.keys(), true));
        roles.grant(ADMIN, "app", READ_A);

        assertThat(eve().rights().everywhere()).isEqualTo(Role.NONE);
        assertThat(eve().rights().granted()).hasToString("{shop=[application kv//b, reader kv//a/*]}");
        assertThat(roles.permissions(eve(), "app")).containsExactly(READ_A, WRITE_B);
        assertThat(users.rolesOf(eve(), "eve")).containsExactly("app");

        users.revoke(ADMIN, "eve", "app");
        assertThat(eve().rights().granted()).isEmpty();
    }

    @Test
    void refusesARangeThatNoGrantCanSay() {
        refuses(() -> roles.grant(ADMIN, "app", new Permission(new KeyRange(Key.of("a"), Key.of("c")), false)),
                "a key, a prefix or all");
        refuses(() -> roles.change(ADMIN, "app",
                _ -> List.of(READ_A, new Permission(new KeyRange(Key.of("a"), null), false))), "a prefix");

        assertThat(roles.permissions(ADMIN, "app")).isEmpty();
    }

    @Test
    void keepsWhatOthersGrantMeanwhileAsItIs() {
        roles.change(ADMIN, "app", before -> {
            if (before.isEmpty()) {
                grants.put(ADMIN, SHOP, APP, List.of(Grant.parse("editor kv")), null);
            }
            return Stream.concat(before.stream(), Stream.of(READ_A)).toList();
        });

        assertThat(eve().rights().granted()).hasToString("{shop=[editor kv, reader kv//a/*]}");
    }

    @ParameterizedTest
    @CsvSource({"NONE, shop, reader", "NONE, shop, reader items", "NONE, stock, reader kv", "READER, shop, reader kv"})
    void leavesAGroupAloneThatMayDoMore(Role everywhere, String namespace, String grant) {
        groups.put(ADMIN, new UserName("app"), everywhere, null);
        grants.put(ADMIN, new NamespaceName(namespace), APP, List.of(Grant.parse(grant)), null);
        users.add(ADMIN, "bob", null);

        Stream.<Runnable>of(() -> users.grant(ADMIN, "bob", "app"), () -> users.revoke(ADMIN, "eve", "app"),
                () -> roles.delete(ADMIN, "app"), () -> roles.grant(ADMIN, "app", WRITE_B))
                .forEach(change -> refuses(change, "group app has rights beyond the keys of namespace shop"));
    }

    @Test
    void theRoleRootMakesAnAdminAndTheLastOneStays() {
        users.checkRoot(ADMIN);
        users.add(ADMIN, "root", PASSWORD);
        roles.add(ADMIN, "root");
        assertThat(fixture.logIn("root", PASSWORD).rights().highest()).isEqualTo(Role.NONE);
        refuses(() -> users.checkRoot(ADMIN), "etcdserver: root user does not have root role");

        users.grant(ADMIN, "root", "root");
        users.checkRoot(ADMIN);
        users.grant(fixture.logIn("root", PASSWORD), "eve", "root");
        assertThat(users.rolesOf(ADMIN, "eve")).containsExactly("app", "root");
        assertThat(roles.list(eve())).containsExactly("app", "root");

        users.revoke(ADMIN, "eve", "root");
        assertThat(eve().rights().highest()).isEqualTo(Role.NONE);
        refuses(() -> users.revoke(ADMIN, "root", "root"), "etcdserver: invalid auth management");
        refuses(() -> users.delete(ADMIN, "root"), "etcdserver: invalid auth management");
    }

    @Test
    void doesNotPretendToRevokeRootThatAGroupGives() {
        groups.put(ADMIN, new UserName("app"), Role.ADMIN, null);

        refuses(() -> users.revoke(ADMIN, "eve", "root"), "an admin through group app");
    }

    static Stream<String> names() {
        return Stream.of("Eve", "ROOT", "_svc", "eve@corp.example", "system:node/a b", "订单", " ", "x".repeat(1024));
    }

    @ParameterizedTest
    @MethodSource("names")
    void usersAndRolesHaveAnyName(String name) {
        users.add(ADMIN, name, PASSWORD);
        roles.add(ADMIN, name);
        roles.grant(ADMIN, name, READ_A);
        users.grant(ADMIN, name, name);

        Caller user = fixture.logIn(name, PASSWORD);
        assertThat(user.rights().granted()).hasToString("{shop=[reader kv//a/*]}");
        assertThat(users.rolesOf(user, name)).containsExactly(name);
        assertThat(users.list(ADMIN)).containsExactlyInAnyOrder("eve", name).isSorted();
        assertThat(roles.list(ADMIN)).containsExactlyInAnyOrder("app", "root", name);
        refuses(() -> users.add(ADMIN, name, null), "user name already exists");
        refuses(() -> roles.add(ADMIN, name), "role name already exists");

        users.revoke(ADMIN, name, name);
        users.delete(ADMIN, name);
        roles.delete(ADMIN, name);
        assertThat(fixture.store.view().read(KeyRange.prefix("security/original/"), 1).keys()).isEmpty();
    }

    @Test
    void theDerivedNameAndItsRecordKeepTheirFormat() {
        users.add(ADMIN, "My App", PASSWORD);

        assertThat(fixture.logIn("My App", PASSWORD).name()).isEqualTo("my-app-96c6f41782b14e46");
        assertThat(fixture.store.view().find(Key.of("security/original/user/my-app-96c6f41782b14e46")).orElseThrow()
                .value().toBytes()).asHexString().isEqualTo("01064D7920417070");
    }

    @Test
    void acceptsWeakPasswordsOnlyByTheSetting() {
        EtcdUsers lenient = users(PasswordRule.WEAK);
        Stream.<Runnable>of(() -> users.add(ADMIN, "bob", "pw"), () -> users.changePassword(ADMIN, "eve", "pw"))
                .forEach(call -> assertThatExceptionOfType(InvalidArgumentException.class).isThrownBy(call::run)
                        .withMessageContaining("allow-weak-passwords"));
        assertThatExceptionOfType(InvalidArgumentException.class).isThrownBy(() -> lenient.add(ADMIN, "bob", ""));

        lenient.add(ADMIN, "bob", "pw");
        lenient.changePassword(ADMIN, "eve", "pw");
        assertThat(fixture.logIn("bob", "pw").name()).isEqualTo("bob");
        assertThat(fixture.logIn("eve", "pw").name()).isEqualTo("eve");
    }

    @Test
    void anAdminOfTheNamespaceChangesNothingAndLearnsNoNames() {
        grants.put(ADMIN, SHOP, Grantee.of(fixture.user("bob", Role.EDITOR).name()), List.of(new Grant(Role.ADMIN)),
                null);
        Caller bob = fixture.logIn("bob", PASSWORD);

        Stream.<Runnable>of(() -> users.list(bob), () -> users.add(bob, "eve", PASSWORD),
                () -> users.delete(bob, "bob"),
                () -> users.changePassword(bob, "bob", PASSWORD), () -> users.grant(bob, "bob", "app"),
                () -> users.revoke(bob, "eve", "app"),
                () -> users.rolesOf(bob, "eve"), () -> users.rolesOf(bob, "nobody"), () -> users.checkRoot(bob),
                () -> authentication(SignIn.OPTIONAL).enable(bob), () -> authentication(SignIn.OPTIONAL).disable(bob),
                () -> users.grant(bob, "bob", "root"),
                () -> roles.list(bob), () -> roles.add(bob, "app"), () -> roles.delete(bob, "app"),
                () -> roles.permissions(bob, "app"),
                () -> roles.permissions(bob, "none"), () -> roles.grant(bob, "app", READ_A),
                () -> roles.grant(eve(), "app", READ_A))
                .forEach(call -> assertThatExceptionOfType(ForbiddenException.class).isThrownBy(call::run));
    }

    @Test
    void addingAUserAgainLeavesTheirPassword() {
        refuses(() -> users.add(ADMIN, "eve", "another long password"), "etcdserver: user name already exists");

        assertThat(eve().name()).isEqualTo("eve");
    }

    @Test
    void aUserWithoutPasswordSignsInOnceTheyHaveOne() {
        users.add(ADMIN, "bob", null);
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> fixture.logIn("bob", ""));

        users.changePassword(ADMIN, "bob", PASSWORD);
        assertThat(fixture.logIn("bob", PASSWORD).name()).isEqualTo("bob");
    }

    @Test
    void switchesAuthenticationWithinWhatThePropertiesAllow() {
        EtcdAuthentication optional = authentication(SignIn.OPTIONAL);
        assertThat(optional.isEnabled()).isFalse();

        authentication(SignIn.OFF).enable(ADMIN);
        refuses(() -> authentication(SignIn.REQUIRED).disable(ADMIN), "set roster.protocol.anonymous-role");
        assertThat(authentication(SignIn.OFF).isEnabled()).isFalse();
        assertThat(optional.isEnabled()).isTrue();

        optional.disable(ADMIN);
        assertThat(optional.isEnabled()).isFalse();
        assertThat(authentication(SignIn.REQUIRED).isEnabled()).isTrue();
    }

    private EtcdAuthentication authentication(SignIn signIn) {
        return new EtcdAuthentication(new LoginRequirements(fixture.store), signIn);
    }

    private EtcdUsers users(PasswordRule passwords) {
        return new EtcdUsers(fixture.users, roles, new ReadFence(fixture.store), passwords);
    }

    private Caller eve() {
        return fixture.logIn("eve", PASSWORD);
    }

    private static void refuses(Runnable call, String words) {
        assertThatExceptionOfType(AdminException.class).isThrownBy(call::run).withMessageContaining(words);
    }
}
