package dev.roster.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.Revision;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DirectorySyncTest extends PeopleFixture {

    private final DirectorySync sync = new DirectorySync(this, RECHECK, store, accounts, new AuditLog(), fixture);

    private void passHalfTheRecheckTime() {
        fixture.advance(RECHECK.dividedBy(2));
        sync.round();
    }

    @Test
    void aLeaverLosesSessionsTokensAndTheCachedLogin() {
        openSession("eve");
        openSession("ann");
        Caller byToken = show(fixture.token(logIn("eve"), null, null).secret());
        sync.round();
        entries.remove("eve");

        passHalfTheRecheckTime();

        assertThat(signedIn()).containsExactly("ann@ldap");
        assertThat(streams.holds(byToken)).isFalse();
        assertThatThrownBy(() -> logIn("eve")).hasMessageContaining("Incorrect name or password");

        entries.put("eve", "1");
        assertThat(accounts.get(SecurityFixture.ADMIN, logIn("eve").name()).account().leftAt()).isNull();
    }

    @Test
    void tokensFollowTheGroupsAlsoIfACachedLoginIssuesThem() {
        String first = openSession("eve");
        groups = new TreeSet<>();
        sync.round();
        String second = openSession("eve");
        sync.round();
        assertThat(List.of(first, second)).allMatch(token -> show(token).rights().highest() == Role.NONE);

        groups = EDITORS;
        passHalfTheRecheckTime();
        assertThat(show(first).rights().highest()).isEqualTo(Role.EDITOR);
    }

    @Test
    void aFailedLookupEndsNothingAndHoldsUpNoOtherUser() {
        openSession("ann");
        openSession("eve");
        entries.clear();
        unreadable.add("ann");

        sync.round();
        fixture.advance(sync.interval());
        sync.round();

        assertThat(signedIn()).containsExactly("ann@ldap");
    }

    @Test
    void looksEachUserUpTwiceInTheRecheckTimeAndWritesNothing() {
        openSession("eve");
        openSession("eve");
        Revision before = store.view().revision();

        for (int round = 0; round < RECHECK.dividedBy(sync.interval()); round++) {
            sync.round();
            fixture.advance(sync.interval());
        }

        assertThat(lookups).isEqualTo(2);
        assertThat(store.view().revision()).isEqualTo(before);
    }

    @Test
    void tokensStillFollowADirectoryThatHasGotAnotherName() {
        openSession("eve");
        String token = openSession("ann");
        directoryName = "corporate";
        entries.remove("eve");
        groups = new TreeSet<>();

        sync.round();

        assertThat(signedIn()).containsExactly("ann@ldap");
        assertThat(show(token).name()).isEqualTo("ann@ldap");
        assertThat(show(token).rights().highest()).isEqualTo(Role.NONE);
    }
}
