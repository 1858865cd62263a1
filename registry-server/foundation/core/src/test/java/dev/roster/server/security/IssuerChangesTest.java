package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Names, authorship and blocks when a provider gives people a new issuer or a new id. */
class IssuerChangesTest extends PeopleFixture {
    private static final List<String> ISSUERS = List.of("https://sso.example.org", "https://login.example.org");

    private void moveTo(int number) {
        issuer = ISSUERS.get(number);
        // A member restarts for this, and forgets when it last stored an account.
        fixture.advance(RECHECK.multipliedBy(2));
    }

    private boolean samePerson(String one, String other) {
        return SamePersonRule.read(store.view()).matches(store.view(), one, other);
    }

    @Test
    void aMistakenIssuerGivesNoNameToItsNextHolder() {
        show("a,sam");
        String successor = show("b,sam").name();

        moveTo(1);
        assertThat(show("b,sam").name()).startsWith("sam+");
        assertThat(show("a,sam").name()).isEqualTo("sam@sso");
        moveTo(0);

        assertThat(show("b,sam").name()).isEqualTo(successor);
        assertThat(show("a,sam").name()).isEqualTo("sam@sso");
        assertThat(samePerson("sam@sso", successor)).isFalse();
    }

    @Test
    void aFormerNameStaysWithItsPersonAtANewProvider() {
        List.of("a,eve", "a,smith").forEach(this::show);

        moveTo(1);
        String successor = show("y,eve").name();

        assertThat(samePerson("eve@sso", show("x,smith").name())).isTrue();
        assertThat(samePerson("eve@sso", successor)).isFalse();
    }

    @Test
    void returningToAProviderRestoresItsNames() {
        show("a,sam");
        String successor = show("b,sam").name();
        moveTo(1);
        show("x,sam");

        moveTo(0);

        assertThat(show("b,sam").name()).isEqualTo(successor);
        assertThat(show("a,sam").name()).isEqualTo("sam@sso");
    }

    @Test
    void aBlockHoldsAtANewProviderUnderTheNameThatTheListShows() {
        block(show("a,cat").name());
        assertThatThrownBy(() -> show("a,smith")).hasMessageContaining("is blocked");

        moveTo(1);

        assertThatThrownBy(() -> show("x,smith")).hasMessageContaining("is blocked");
        blocks.unblock(ADMIN, "smith@sso");
        assertThat(show("x,smith").name()).isEqualTo("smith@sso");
    }

    @Test
    void linksToDirectoryAccountsOutlastANewProvider() {
        String byAddress = logIn("eve").name();
        String byList = logIn("ann").name();
        List.of("a,smith,user1@example.org", "b,ivy", "b,lee").forEach(this::show);
        blocks.setRule(ADMIN, new SamePersonRule(true, true, List.of(List.of("ivy@sso", byList))));
        block(byAddress);

        moveTo(1);

        assertThatThrownBy(() -> show("x,smith")).hasMessageContaining("is blocked");
        assertThat(samePerson(byList, show("y,lee").name())).isTrue();
    }

    @Test
    void aListedPairHoldsAtANewProviderWithAnotherName() {
        String inDirectory = logIn("ann").name();
        blocks.setRule(ADMIN,
                new SamePersonRule(true, true, List.of(List.of(show("a,ivy").name(), inDirectory))));
        block(inDirectory);
        assertThat(show("b,ivy").name()).startsWith("ivy+");

        moveTo(1);
        providerName = "okta";

        assertThatThrownBy(() -> show("x,ivy")).hasMessageContaining("is blocked");
        assertThat(samePerson(inDirectory, "ivy@okta")).isTrue();
    }

    @Test
    void aBlockFromBeforeANewProviderSparesTheNextHolderOfTheName() {
        block(show("a,lee").name());

        moveTo(1);

        assertThatThrownBy(() -> show("x,lee")).hasMessageContaining("is blocked");
        assertThat(show("y,lee").name()).startsWith("lee+");
        assertThatThrownBy(() -> show("a,lee")).hasMessageContaining("is blocked");
    }

    @Test
    void aNewProviderDoesNotMergeTheHoldersOfAReusedName() {
        List.of("a,pia", "a,smith").forEach(this::show);
        String successor = show("b,pia").name();
        block(successor);

        moveTo(1);

        assertThat(samePerson(successor, show("x,smith").name())).isFalse();
        assertThatThrownBy(() -> show("y,pia")).hasMessageContaining("is blocked");
    }

    @Test
    void aRenameUnderAMistakenIssuerLeavesNoSuffix() {
        show("a,sid");
        moveTo(1);
        show("a,smith");

        moveTo(0);

        assertThat(show("a,smith").name()).isEqualTo("smith@sso");
    }

    @Test
    void unblockingTheNextHolderOfANameLiftsNoOtherBlock() {
        block(show("a,tom").name());
        for (int number : List.of(1, 0)) {
            moveTo(number);
            // The name passes to a person whose first sign-in falls into the time of a mistaken issuer.
            recordAccount("b,tom");
        }

        blocks.unblock(ADMIN, "tom@sso");

        assertThat(show("b,tom").name()).isEqualTo("tom@sso");
        assertThatThrownBy(() -> show("a,tom")).hasMessageContaining("is blocked");
    }

    private void recordAccount(String token) {
        new AccountRecorder(store, fixture).record(providers.authenticate(new Credentials.Bearer(token), ADDRESS));
    }

    @Test
    void theLastNameOfADeletedAccountBringsItsFormerOnes() {
        List.of("a,fay", "a,kim", "a,lee").forEach(this::show);
        accounts.delete(ADMIN, "lee@sso");

        String other = show("b,kim").name();
        String withNewId = show("c,lee").name();

        assertThat(List.of(other, withNewId)).containsExactly("kim@sso", "lee@sso");
        assertThat(samePerson("fay@sso", withNewId)).isTrue();
        assertThat(samePerson("fay@sso", other)).isFalse();
    }

    /** Everyone is known at the first issuer. A newcomer cannot be told from a person with a new id, who inherits a name. */
    @RepeatedTest(50)
    void noSequenceOfRenamesAndIssuersMakesAnAuthorASecondPerson() {
        long seed = Long.getLong("roster.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        List<Caller> seen = new ArrayList<>();
        for (int person = 0; person < 4; person++) {
            seen.add(show("id-" + person + ",user" + random.nextInt(5)));
        }
        for (int step = 0; step < 40; step++) {
            if (random.nextInt(4) == 0) {
                moveTo(random.nextInt(ISSUERS.size()));
            }
            Caller reviewer = show("id-" + random.nextInt(4) + ",user" + random.nextInt(5));
            seen.stream().filter(author -> author.origin().subject().equals(reviewer.origin().subject()))
                    .forEach(author -> assertThat(samePerson(author.name(), reviewer.name()))
                            .as("%s and %s, seed %d", author.name(), reviewer.name(), seed).isTrue());
            seen.add(reviewer);
        }
    }
}
