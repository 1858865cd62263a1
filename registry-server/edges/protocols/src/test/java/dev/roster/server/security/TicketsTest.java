package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.cluster.FakePeers;
import dev.roster.server.protocol.TicketKeys;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.store.Revision;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TicketsTest {
    private static final String ADDRESS = "192.0.2.7";

    private final SecurityFixture fixture = new SecurityFixture();
    private final FakePeers network = new FakePeers();
    private final Tickets first = start("a");
    private final Tickets second = start("b");
    private final UserName eve = fixture.user("eve", Role.EDITOR).name();

    @Test
    void standsForThePasswordAndWritesNothing() {
        Revision before = fixture.store.view().revision();
        String ticket = signIn();

        assertThat(second.over(fixture.authenticator).known(new Credentials.Bearer(ticket), ADDRESS))
                .contains(fixture.logIn("eve", PASSWORD));
        assertThat(fixture.store.view().revision()).isEqualTo(before);
        assertThatExceptionOfType(UnauthenticatedException.class).as("at the API")
                .isThrownBy(() -> fixture.show(ticket));
    }

    @Test
    void outlivesTheMemberThatMadeItAndReachesThoseThatStartLater() {
        String ticket = signIn();
        network.silent.add("a");

        assertThat(show(start("c"), ticket).name()).isEqualTo("eve");
    }

    @Test
    void endsWhenAllMembersHaveStopped() {
        String ticket = signIn();
        start("b");

        refuses(start("a"), ticket);
    }

    @Test
    void followsTheRightsOfItsUserAndEndsWithThePassword() {
        String ticket = signIn();
        Caller before = show(second, ticket);

        fixture.users.put(ADMIN, eve, Role.READER, null);
        assertThat(show(second, ticket).rights().highest()).isEqualTo(Role.READER);

        fixture.users.put(ADMIN, eve, null, "another long password");
        refuses(second, ticket);
        assertThatExceptionOfType(UnauthenticatedException.class).as("checked just before the change")
                .isThrownBy(() -> first.issue(before));
    }

    @Test
    void doesNotComeBackWithAUserOfTheSameNameAndPassword() {
        String ticket = signIn();
        fixture.users.delete(ADMIN, eve);
        refuses(first, ticket);

        fixture.user("eve", Role.EDITOR);
        refuses(first, ticket);
    }

    @Test
    void lastsADayWheneverItsKeyWasMadeAndEndsNoStream() {
        for (int day = 0; day < 4; day++) {
            signIn();
            fixture.advance(Duration.ofHours(7L * day));
            String ticket = signIn();
            fixture.advance(Tickets.LIFETIME.minusSeconds(1));
            Caller watching = show(second, ticket);

            fixture.advance(Duration.ofSeconds(1));
            refuses(second, ticket);
            assertThat(new StoredReauthorization(fixture.store, fixture.callers, fixture).holds(watching)).isTrue();
        }
    }

    @Test
    void renewsLeasesAfterItsDayUntilThePasswordChanges() {
        String ticket = signIn();
        fixture.advance(Duration.ofDays(30));
        Tickets restarted = start("a");

        assertThat(renew(restarted, ticket).name()).isEqualTo("eve");
        assertThat(second.over(fixture.authenticator).known(new Credentials.Renewal(ticket), ADDRESS)).isPresent();
        refuses(restarted, ticket);

        fixture.users.put(ADMIN, eve, null, "another long password");
        refusesEvenRenewal(restarted, ticket);
    }

    @Test
    void refusesOneThatIsChangedOrCut() {
        String ticket = signIn();
        byte[] bytes = Base64.getUrlDecoder().decode(ticket.substring(4));
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            refusesEvenRenewal(first, "rsk_" + Base64.getUrlEncoder().encodeToString(changed));
            refusesEvenRenewal(first, ticket.substring(0, i));
        }
    }

    @Test
    void isNotGivenForAToken() {
        Caller token = show(first, fixture.token(fixture.logIn("eve", PASSWORD), Role.READER, null).secret());

        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> first.issue(token));
    }

    @Test
    void holdsForSomebodyOfADirectoryAsLongAsItsWord() {
        UserName team = new Groups(fixture.store, fixture).put(ADMIN, new UserName("team"), Role.READER, null).name();
        Person person = new Person("ldap", "eve", new TreeSet<>(List.of(team)), fixture.instant().plusSeconds(60));
        Caller caller = fixture.callers.findCaller(fixture.store.view(), person, Caller.Means.PASSWORD, ADDRESS)
                .orElseThrow();
        String ticket = first.issue(caller);

        assertThat(show(second, ticket)).isEqualTo(caller);
        fixture.advance(Duration.ofSeconds(60));
        refusesEvenRenewal(second, ticket);
    }

    @Test
    void forgetsTheOldestKeysOfAMemberThatStartsAgainAndAgain() {
        String oldest = signIn();
        String newest = oldest;
        for (int start = 0; start < 256; start++) {
            fixture.advance(Duration.ofSeconds(1));
            newest = start("a").issue(fixture.logIn("eve", PASSWORD));
        }

        refuses(second, oldest);
        assertThat(show(second, newest).name()).isEqualTo("eve");
    }

    private Tickets start(String member) {
        TicketKeys keys = new TicketKeys(network.join(member), fixture.random, fixture);
        keys.open();
        return new Tickets(fixture.store, fixture.callers, keys, fixture);
    }

    private String signIn() {
        return first.issue(fixture.logIn("eve", PASSWORD));
    }

    private Caller show(Tickets member, String ticket) {
        return member.over(fixture.authenticator).authenticate(new Credentials.Bearer(ticket), ADDRESS);
    }

    private Caller renew(Tickets member, String ticket) {
        Credentials shown = Objects.requireNonNull(Tickets.forRenewal(new Credentials.Bearer(ticket)));
        return member.over(fixture.authenticator).authenticate(shown, ADDRESS);
    }

    private void refusesEvenRenewal(Tickets member, String ticket) {
        refuses(member, ticket);
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> renew(member, ticket));
    }

    private void refuses(Tickets member, String ticket) {
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> show(member, ticket));
    }
}
