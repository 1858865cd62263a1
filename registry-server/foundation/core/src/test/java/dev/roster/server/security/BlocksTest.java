package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BlocksTest extends PeopleFixture {

    @Test
    void aBlockCoversEveryCredentialOfThePersonUntilItIsLifted() {
        fixture.user("eve", Role.EDITOR);
        Tickets tickets = new Tickets(store, fixture.callers,
                new OneKey(new Tickets.SigningKey(1, new byte[32], Instant.MAX)), fixture);
        Authenticator edge = tickets.over(authenticator);
        List<Credentials> all = new ArrayList<>(List.of(new Credentials.Bearer("a,eve")));
        for (String name : List.of("eve", "eve@ldap")) {
            all.addAll(List.of(new Credentials.Password(name, SecurityFixture.PASSWORD),
                    new Credentials.Bearer(tickets.issue(logIn(name))),
                    new Credentials.Bearer(fixture.token(logIn(name), null, null).secret())));
            openSession(name);
        }
        openSession("ann");
        List<Caller> watching = all.stream().map(one -> edge.authenticate(one, ADDRESS)).toList();
        all.add(new Credentials.Bearer("a,renamed"));
        Revision before = store.view().revision();

        block("eve@sso");

        assertThat(all).allSatisfy(one -> {
            assertThat(edge.known(one, ADDRESS)).isEmpty();
            assertThatThrownBy(() -> edge.authenticate(one, ADDRESS)).hasMessageContaining("is blocked");
        });
        assertThat(watching).noneMatch(streams::holds)
                .allMatch(caller -> streams.ranges(caller).stream()
                        .anyMatch(range -> !store.view().isUnchanged(range, before)));
        assertThat(signedIn()).containsExactly("ann@ldap");
        assertThat(show("b,eve").name()).as("the name's next holder").startsWith("eve+");
        assertThatThrownBy(() -> blocks.unblock(ADMIN, "eve@ldap")).hasMessageContaining("same person as renamed@sso");
        assertThatThrownBy(() -> accounts.delete(ADMIN, "eve@sso")).hasMessageContaining("unblock");

        blocks.unblock(ADMIN, "renamed@sso");
        assertThat(all).allMatch(one -> edge.authenticate(one, ADDRESS).may(Role.EDITOR, AccessScope.EVERYWHERE));
    }

    @Test
    void aNameCanBeBlockedBeforeItsFirstSignIn() {
        block("eve@sso");

        assertThatThrownBy(() -> show("a,EVE")).hasMessageContaining("is blocked");
        assertThatThrownBy(() -> show("a,renamed")).hasMessageContaining("is blocked");
        assertThatThrownBy(() -> logIn("eve")).hasMessageContaining("is blocked");
    }

    @Test
    void anEmailAddressIsNoName() {
        logIn("eve");

        assertThatThrownBy(() -> block("user1@example.org")).hasMessageContaining("such as eve@ldap");
        assertThatThrownBy(() -> block("eve@partner.example")).hasMessageContaining("@sso or @ldap");
        assertThatThrownBy(() -> accounts.endSessions(ADMIN, "eve@partner.example"))
                .hasMessageContaining("@sso or @ldap");
    }

    @Test
    void theNewNameInTheDirectoryBlocksTokensOfTheOldOne() {
        Caller watching = show(openSession("eve"));
        entries.put("smith", entries.remove("eve"));
        block("smith@ldap");
        Revision before = store.view().revision();

        new DirectorySync(this, RECHECK, store, accounts, new AuditLog(), fixture).round();

        assertThat(streams.holds(watching)).isFalse();
        assertThat(streams.ranges(watching)).anyMatch(range -> !store.view().isUnchanged(range, before));
    }

    @Test
    void aFormerNameThatAnotherPersonUsesNowIsAmbiguous() {
        List.of("a,kim", "a,lee").forEach(this::show);
        String successor = show("b,kim").name();

        assertThatThrownBy(() -> block("kim@sso")).hasMessageContainingAll("lee@sso", successor);
    }

    @Test
    void noBlockLocksTheAdminsOut() {
        fixture.user("admin", Role.ADMIN);
        block("admin@sso");

        assertThat(logIn("admin").name()).isEqualTo("admin");
        assertThatThrownBy(() -> block("admin")).hasMessageContaining("lower the role first");
        assertThatThrownBy(() -> block("root@ldap")).hasMessageContaining("would block you");
        assertThatThrownBy(
                () -> blocks.setRule(ADMIN, new SamePersonRule(true, true, List.of(List.of("root", "admin@sso")))))
                .hasMessageContaining("would block you");
    }

    private record OneKey(Tickets.SigningKey own) implements Tickets.Keyring {

        @Override
        public Optional<Tickets.SigningKey> known(long id) {
            return Optional.of(own);
        }

        @Override
        public Optional<Tickets.SigningKey> fetch(long id) {
            return known(id);
        }
    }
}
