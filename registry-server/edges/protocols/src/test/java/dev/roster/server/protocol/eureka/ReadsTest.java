package dev.roster.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.protocol.eureka.Document.Format;
import dev.roster.server.protocol.eureka.Listing.Application;
import dev.roster.server.protocol.eureka.Listing.Applications;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReadsTest {
    private static final NamespaceName NAMESPACE = new NamespaceName("default");
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final RegistryQuery DELTA = new RegistryQuery.Delta(false);
    private static final RegistryQuery EVERYTHING = new RegistryQuery.Everything();
    private static final Duration POLL = Duration.ofSeconds(30);

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final RegistryIndex index = startIndex();
    private final Registrar registrar = new Registrar(NAMESPACE, catalog, index);
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicBoolean ready = new AtomicBoolean(true);
    private final Reads reads = reads(index, Runnable::run);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void aDeltaTellsEachInstanceOnceWithRemovalsLastAndCountsAll() {
        register("orders", "old", "");
        local.clock.advance(Duration.ofMinutes(4));
        register("orders", "a", "");
        register("orders", "b", ", 'status': 'STARTING'");
        register("orders", "b", ", 'status': 'UNKNOWN'");
        registrar.cancel(EDITOR, new Registrar.Name("ORDERS", "a"));

        assertThat(told(DELTA)).containsExactly("ORDERS b UNKNOWN", "ORDERS a gone");
        assertThat(listing(EDITOR, DELTA).hash()).isEqualTo("UNKNOWN_1_UP_1_");
    }

    @Test
    void aDeltaTellsOfALeaseThatHasRunOut() {
        register("orders", "a", "");

        local.pass(Duration.ofSeconds(91));

        assertThat(told(DELTA)).containsExactly("ORDERS a gone");
        assertThat(registrar.renew(EDITOR, new Registrar.Name("ORDERS", "a"), 100)).isFalse();
    }

    @Test
    void aDeltaTellsOfInstancesThatAreCalledBecauseOthersHaveFailed() {
        new ServiceDefinitions(local.store, local.clock).define(EDITOR,
                new ServiceKey(NAMESPACE, new ServiceName("guarded")),
                new ServiceDefinition(0.5, null, false, Map.of(), Map.of()));
        register("guarded", "a", "");
        register("guarded", "b", ", 'status': 'DOWN'");
        register("weighted", "a", "");
        register("weighted", "b", ", 'metadata': {'weight': 0}");
        assertThat(told(DELTA)).contains("GUARDED b DOWN", "WEIGHTED b OUT_OF_SERVICE");
        local.clock.advance(Duration.ofMinutes(4));

        register("guarded", "a", ", 'status': 'DOWN'");
        register("weighted", "a", ", 'status': 'DOWN'");

        assertThat(told(DELTA)).containsExactly("GUARDED a UP", "GUARDED b UP", "WEIGHTED a DOWN", "WEIGHTED b UP");
    }

    @Test
    void spellingsOfAServiceAreOneApplicationAndAnInstanceMovesBetweenThem() {
        register("Orders", "a", "");
        register("Orders", "b", "");
        register("orders", "a", ", 'status': 'DOWN'");

        assertThat(told(EVERYTHING)).containsExactlyInAnyOrder("ORDERS a DOWN", "ORDERS b UP")
                .hasSameElementsAs(told(DELTA));
        assertThat(listing(EDITOR, EVERYTHING).applications()).hasSize(1);
    }

    @Test
    void aCallerSharesNeitherInstancesNorAnswersWithThoseWhoReadMore() {
        Caller limited = Callers.reading(AccessScope.Kind.SERVICES, "orders");
        register("orders", "a", "");
        register("payroll", "a", "");

        assertThat(listing(limited, DELTA).applications()).extracting(Application::name).containsExactly("ORDERS");
        assertThat(listing(limited, DELTA).hash()).isEqualTo("UP_1_");
        assertThat(ask(EDITOR, new RegistryQuery.App("PAYROLL"))).isInstanceOf(Content.class);
        assertThat(ask(limited, new RegistryQuery.App("PAYROLL"))).isSameAs(Reply.NOT_FOUND);
        assertThatThrownBy(() -> ask(Callers.of(Role.NONE), EVERYTHING)).isInstanceOf(ForbiddenException.class);
    }

    @Test
    void aMemberThatHasRestartedGivesNoDeltaUntilItKnowsAllOfOne() {
        register("orders", "a", "");
        local.store.compact(new Compact(local.store.view().revision())).join();
        Reads restarted = reads(startIndex(), Runnable::run);

        for (int poll = 0; poll < 6; poll++) {
            assertThat(restarted.answer(EDITOR, DELTA, Format.JSON).join()).isSameAs(Reply.FETCH_ALL);
            restarted.answer(EDITOR, EVERYTHING, Format.JSON).join();
            local.clock.advance(POLL);
        }

        assertThat(restarted.answer(EDITOR, DELTA, Format.JSON).join()).isInstanceOf(Content.class);
        assertThat(meters.get("roster.eureka.deltas.refused").counter().count()).isEqualTo(6);
    }

    @Test
    void aMemberThatHasRestartedRepairsClientsThatDoNotFetchEverything() {
        register("orders", "kept", "");
        register("orders", "old", "");
        local.store.compact(new Compact(local.store.view().revision())).join();
        registrar.cancel(EDITOR, new Registrar.Name("ORDERS", "old"));
        register("orders", "new", "");
        Reads restarted = reads(startIndex(), Runnable::run);

        assertThat(restarted.answer(EDITOR, new RegistryQuery.Delta(true), Format.JSON).join())
                .isInstanceOf(Content.class);
        assertThat(restarted.answer(EDITOR, DELTA, Format.JSON).join()).isSameAs(Reply.FETCH_ALL);
        assertThat(restarted.answer(EDITOR, DELTA, Format.JSON).join()).isInstanceOf(Content.class);
        RegistryQuery repair = new RegistryQuery.Repair(false);
        assertThat(told(repair)).containsExactly("ORDERS kept UP", "ORDERS new UP", "ORDERS old gone");
        assertThat(listing(Callers.reading(AccessScope.Kind.SERVICES, "payroll"), repair).applications()).isEmpty();
    }

    @Test
    void aDeltaMovesAServiceWhoseHostNameAnotherOneTakes() {
        var declared = Samples.instance("a_b--c", "a", "").declared();
        catalog.merge(EDITOR, declared.key(NAMESPACE), null,
                _ -> new Registration(declared.endpoint(false, Map.of()), Duration.ofHours(1), Status.UP.inRoster(),
                        declared.traits(null, null, null, 1), List.of(), null));
        assertThat(told(EVERYTHING)).containsExactly("A-B--C a UP");
        local.clock.advance(Duration.ofMinutes(4));

        register("a-b--c", "b", "");

        assertThat(told(DELTA)).containsExactly("A-B--C b UP", "A-B--C a gone", "A_B--C a UP");
    }

    @Test
    void aLookupByHostNameDependsOnTheServiceThatIsListedByIt() {
        var declared = Samples.instance("a_b--c", "a", "").declared();
        catalog.merge(EDITOR, declared.key(NAMESPACE), null,
                _ -> new Registration(declared.endpoint(false, Map.of()), Duration.ofHours(1), Status.UP.inRoster(),
                        declared.traits(null, null, null, 1), List.of(), null));
        assertThat(dependencies(new RegistryQuery.App("A-B--C"))).containsExactly("a_b--c");
        assertThat(dependencies(new RegistryQuery.Vip(Detail.VIP, "a-b--c"))).containsExactly("a_b--c");

        register("a-b--c", "b", "");
        register("x_y--z", "keeps-its-name", "");

        assertThat(dependencies(new RegistryQuery.App("A-B--C"))).containsExactly("a-b--c");
        assertThat(dependencies(new RegistryQuery.App("X-Y--Z"))).isEmpty();
    }

    private List<String> dependencies(RegistryQuery query) {
        return query.dependencies(index.current(EDITOR).join()).map(service -> service.name().value()).toList();
    }

    @Test
    void aMemberWithoutALeaderSendsPollersOnAndStillServesWhoStarts() {
        ready.set(false);

        assertThatThrownBy(() -> ask(EDITOR, DELTA)).isInstanceOf(ProblemException.class)
                .hasMessageContaining("ask another");
        assertThat(ask(EDITOR, EVERYTHING)).isInstanceOf(Content.class);
    }

    @Test
    void allClientsAtAnAddressFetchEverythingAfterALongAbsence() {
        assertThat(refusedOf(2)).isEmpty();

        local.clock.advance(Listings.DELTA_WINDOW);

        assertThat(refusedOf(4)).containsExactly(0, 1);
    }

    @Test
    void everyClientFetchesEverythingEachHalfHour() {
        assertThat(refusedOf(70)).containsExactly(61, 62);
    }

    @Test
    void aClientFetchesEverythingWhenItsRightsHaveChanged() {
        ask(Callers.reading(AccessScope.Kind.SERVICES, "orders"), EVERYTHING);

        assertThat(ask(Callers.reading(AccessScope.Kind.SERVICES, "orders"), DELTA)).isInstanceOf(Content.class);
        assertThat(ask(Callers.reading(AccessScope.Kind.SERVICES, "payroll"), DELTA)).isSameAs(Reply.FETCH_ALL);
    }

    @Test
    void anAnswerIsKeptUntilItsApplicationChanges() {
        RegistryQuery orders = new RegistryQuery.App("ORDERS");
        register("orders", "a", "");
        Reply first = ask(EDITOR, orders);

        register("payroll", "a", "");
        assertThat(ask(EDITOR, orders)).isSameAs(first);

        registrar.cancel(EDITOR, new Registrar.Name("orders", "a"));
        assertThat(ask(EDITOR, orders)).isSameAs(Reply.NOT_FOUND);
    }

    @Test
    @Timeout(60)
    void requestsThatWaitShareOneAnswerHoweverTheRegistryChanges() throws InterruptedException {
        register("payroll", "a", "");
        BlockingQueue<Runnable> lane = new LinkedBlockingQueue<>();
        Reads slow = reads(index, lane::add);
        CompletableFuture<Reply> first = slow.answer(EDITOR, EVERYTHING, Format.JSON);
        CompletableFuture<Reply> second = slow.answer(EDITOR, EVERYTHING, Format.JSON);

        List<Runnable> waiting = List.of(lane.take(), lane.take());
        waiting.getFirst().run();
        register("orders", "a", "");
        waiting.getLast().run();
        CompletableFuture<Reply> later = slow.answer(EDITOR, EVERYTHING, Format.JSON);
        lane.take().run();

        assertThat(second.join()).isSameAs(first.join()).isNotSameAs(later.join());
    }

    @Test
    void aFullLaneIsOverloadForTheUserWhoFilledIt() {
        List<Runnable> lane = new ArrayList<>();
        Reads full = reads(index, lane::add);
        for (int i = 0; i < ResponseCache.MAX_WAITING_READS; i++) {
            assertThat(full.answer(EDITOR, EVERYTHING, Format.JSON)).isNotDone();
        }

        assertThatThrownBy(full.answer(EDITOR, EVERYTHING, Format.JSON)::join).cause()
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("Too many reads");
        var ofAnother = full.answer(new Caller("another", Role.READER, Caller.Means.TOKEN, "127.0.0.1", null),
                EVERYTHING, Format.JSON);
        lane.forEach(Runnable::run);
        assertThat(ofAnother).isCompleted();
        assertThat(full.answer(EDITOR, EVERYTHING, Format.XML)).isNotDone();
    }

    /** Polls as a client does, and returns the numbers of the polls that were refused. */
    private List<Integer> refusedOf(int polls) {
        List<Integer> refused = new ArrayList<>();
        for (int poll = 0; poll < polls; poll++) {
            if (ask(EDITOR, DELTA).equals(Reply.FETCH_ALL)) {
                refused.add(poll);
                ask(EDITOR, EVERYTHING);
            }
            local.clock.advance(POLL);
        }
        return refused;
    }

    private void register(String app, String id, String more) {
        registrar.register(EDITOR, Samples.instance(app, id, more));
        index.current(EDITOR).join();
    }

    private Reply ask(Caller caller, RegistryQuery question) {
        return reads.answer(caller, question, Format.JSON).join();
    }

    private Applications listing(Caller caller, RegistryQuery question) {
        return (Applications) new Listings(index).find(question, index.current(caller).join()).orElseThrow();
    }

    private List<String> told(RegistryQuery question) {
        return listing(EDITOR, question).applications().stream().flatMap(Application::stream)
                .map(listed -> listed.app() + " " + listed.id() + " " + (listed.isGone() ? "gone" : listed.status()))
                .toList();
    }

    private RegistryIndex startIndex() {
        RegistryIndex started = new RegistryIndex(local.store, NAMESPACE, () -> true, Runnable::run, this::nanos);
        started.current(EDITOR).join();
        return started;
    }

    private Reads reads(RegistryIndex of, Executor lane) {
        return new Reads(NAMESPACE, new ResponseCache(of, new Eureka.Lanes(lane, lane), this::nanos),
                new Pollers(this::nanos), ready::get, meters);
    }

    private long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(local.clock.millis());
    }
}
