package dev.roster.console.coordination;

import dev.roster.api.coordination.BarrierState;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.QueueState;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Who waits for whom in a namespace: the first few of each kind, or all of one. */
@Controller
class CoordinationController {

    private static final int FEW = 5;
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.:_-]{0,127}");

    private final Moments moments;

    CoordinationController(Moments moments) {
        this.moments = moments;
    }

    /**
     * What the filter finds of one kind.
     *
     * @param first what needs somebody most, on whatever page
     * @param cut whether the namespace has more than were looked at
     */
    record Section(String key, Slice<Row> slice, @Nullable Row first, boolean cut) {}

    @GetMapping("/console/ns/{ns}/coordination")
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String show,
            @RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "1") int page, Rights rights,
            Api api, Model model) {
        rights.require(Permission.READ_COORDINATION, ns, "");
        KeyRights may = new KeyRights(rights, ns);
        List<Section> sections = Stream.of(Topic.values()).filter(topic -> topic != Topic.SESSIONS || may.seeSessions())
                .map(topic -> section(topic, ns, q.strip(), topic.key().equals(show), page, api)).toList();
        boolean all = sections.stream().noneMatch(section -> section.key().equals(show));
        List<Section> shown = sections.stream().filter(section -> all || section.key().equals(show))
                .filter(section -> section.slice().total() > 0 || section.cut()).toList();
        Stream<String> sessions = shown.stream().flatMap(section -> section.slice().items().stream())
                .flatMap(row -> row.watchedSession().stream());
        model.addAttribute("q", q.strip()).addAttribute("show", all ? "" : show).addAttribute("sections", sections)
                .addAttribute("shown", shown).addAttribute("may", may)
                .addAttribute("base", "/console/ns/" + ns + "/coordination")
                .addAttribute("pulses", Pulse.of(sessions, ns, api))
                .addAttribute("verdict", verdict(sections, q.isBlank()));
        return "console/coordination/list";
    }

    private Section section(Topic topic, String ns, String q, boolean chosen, int page, Api api) {
        Listing<Row> listing = rows(topic, ns, null, chosen ? Listing.MOST : Listing.PER_REQUEST, api);
        List<Row> rows = new ArrayList<>(listing.things());
        if (listing.cut() && topic != Topic.SESSIONS && PREFIX.matcher(q).matches()) {
            // What lies beyond the bound is still found by its beginning.
            Set<String> known = rows.stream().map(Row::name).collect(Collectors.toSet());
            rows(topic, ns, q, Listing.PER_REQUEST, api).things().stream().filter(row -> !known.contains(row.name()))
                    .forEach(rows::add);
        }
        String wanted = q.toLowerCase(Locale.ROOT);
        rows.removeIf(row -> row.words().noneMatch(word -> word.toLowerCase(Locale.ROOT).contains(wanted)));
        rows.sort(Row.BY_NEED);
        return new Section(topic.key(), chosen ? Slice.ofPage(rows, page) : Slice.of(rows, 0, FEW),
                rows.isEmpty() ? null : rows.getFirst(), listing.cut());
    }

    private Listing<Row> rows(Topic topic, String ns, @Nullable String prefix, int most, Api api) {
        Instant now = moments.now();
        return switch (topic) {
            case LOCKS, ELECTIONS, SEMAPHORES -> Listing.read(api, ns, topic, ClaimSummary.class, prefix, most)
                    .map(summary -> Row.Claimed.of(topic, summary, now));
            case QUEUES -> Listing.read(api, ns, topic, QueueState.class, prefix, most)
                    .map(queue -> new Row.Queued(queue.name(), queue));
            case BARRIERS -> Listing.read(api, ns, topic, BarrierState.class, prefix, most)
                    .map(barrier -> new Row.Barred(barrier.name(), barrier));
            case COUNTERS -> Listing.read(api, ns, topic, Counter.class, prefix, most)
                    .map(counter -> new Row.Counted(counter.name(), counter.value(), counter.revision()));
            case SESSIONS -> Listing.read(api, ns, topic, CoordinationSession.class, prefix, most).map(Row.Opened::new);
        };
    }

    private static Sentence verdict(List<Section> sections, boolean unfiltered) {
        boolean whole = unfiltered && sections.stream().noneMatch(Section::cut);
        return sections.stream().filter(section -> !section.key().equals(Topic.ELECTIONS.key())).map(Section::first)
                .filter(Objects::nonNull).sorted(Comparator.comparing(row -> !row.attention()))
                .flatMap(row -> remark(row).stream()).findFirst()
                .orElse(Sentence.of(whole ? "coord.verdict.calm" : "coord.verdict.calm-found"));
    }

    private static Optional<Sentence> remark(Row row) {
        return Optional.ofNullable(switch (row) {
            case Row.Claimed claimed when claimed.pressure() > 0 ->
                Sentence.of("coord.verdict.claimed", row.pressure(), row.name(), claimed.holders());
            case Row.Queued queued when queued.attention() ->
                Sentence.of("coord.verdict.queue", row.name(), row.pressure(), queued.queue().capacity());
            case Row.Barred barred when barred.attention() -> Sentence.of("coord.verdict.broken", row.name());
            case Row.Barred barred when barred.pressure() > 0 ->
                Sentence.of("coord.verdict.barrier", row.pressure(), barred.barrier().parties(), row.name());
            default -> null;
        });
    }
}
