package dev.roster.console.audit;

import dev.roster.api.Page;
import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.AuditVerification;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.CursorPage;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.ConsoleSession;
import dev.roster.console.session.Destination;
import dev.roster.console.session.Rights;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The audit log as a timeline, newest first, and whether it can be trusted. */
@Controller
@RequestMapping("/console/audit")
class AuditController {

    private static final int ROWS = 100;

    /** The server looks at 5,000 entries for each; a search that has not filled the page by then goes on by a link. */
    private static final int MAX_REQUESTS = 4;

    /** A verification reads the whole log, so a session keeps its result for so long. */
    private static final Duration VERIFIED_FOR = Duration.ofMinutes(10);

    private static final String VERIFIED = Verified.class.getName();

    private final Moments moments;

    AuditController(Moments moments) {
        this.moments = moments;
    }

    record Verified(AuditVerification result, Instant at) {}

    /** Entries in a row that are of one day. Those that a full log has carried on may bring a day a second time. */
    record Day(String date, List<AuditRow> rows) {}

    @GetMapping
    String timeline(@RequestParam Map<String, String> sent, Rights rights, Api api,
            ConsoleSession session, Locale locale, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        AuditFilter filter = AuditFilter.of(sent);
        CursorPage<AuditRecord> page = CursorPage.read(sent.get("cursor"), at -> search(api, filter.call(moments), at));
        model.addAttribute("here", filter.here()).addAttribute("page", page)
                .addAttribute("days", days(page.items(), locale))
                .addAttribute("unfinished", page.next() != null && page.items().size() < ROWS)
                .addAttribute("verified", verified(api, session));
        return "console/audit/timeline";
    }

    private static Page<AuditRecord> search(Api api, ApiCall call, @Nullable String cursor) {
        List<AuditRecord> entries = new ArrayList<>();
        Page<AuditRecord> page;
        int requests = 0;
        do {
            page = api.list(call.query("limit", ROWS - entries.size()).query("cursor", cursor), AuditRecord.class);
            entries.addAll(page.items());
            cursor = page.nextCursor();
        } while (cursor != null && entries.size() < ROWS && ++requests < MAX_REQUESTS);
        return new Page<>(page.revision(), entries, cursor);
    }

    @PostMapping("/verification")
    String verifyAgain(@RequestParam Map<String, String> sent, Api api, ConsoleSession session,
            RedirectAttributes redirect) {
        AuditVerification result = verify(api, session).result();
        if (result.intact()) {
            Flash.done(redirect, "audit.verified", result.last(), result.head());
        }
        return "redirect:" + Destination.checked(AuditFilter.of(sent).here().toString());
    }

    private Verified verified(Api api, ConsoleSession session) {
        return session.cache().get(VERIFIED) instanceof Verified kept
                && kept.at().plus(VERIFIED_FOR).isAfter(moments.now()) ? kept : verify(api, session);
    }

    private Verified verify(Api api, ConsoleSession session) {
        Verified verified = new Verified(api.ask(ApiCall.get("/audit/verification"), AuditVerification.class),
                moments.now());
        session.cache().put(VERIFIED, verified);
        return verified;
    }

    private List<Day> days(List<AuditRecord> entries, Locale locale) {
        ZoneId zone = moments.zone();
        DateTimeFormatter dates = DateTimeFormatter.ofLocalizedDate(FormatStyle.FULL).withLocale(locale).withZone(zone);
        List<Day> days = new ArrayList<>();
        for (AuditRecord entry : entries) {
            String date = dates.format(entry.at());
            if (days.isEmpty() || !days.getLast().date().equals(date)) {
                days.add(new Day(date, new ArrayList<>()));
            }
            days.getLast().rows().add(AuditRow.of(entry, zone));
        }
        return days;
    }
}
