package dev.roster.console.audit;

import dev.roster.api.Page;
import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.AuditRecordChange;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Download;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** All entries that a filter finds, as a workbook that is written while they are read. */
@Controller
class ExportController {

    private static final int READ_AT_ONCE = 500;

    private static final List<Column> COLUMNS = List.of(new Column("number", AuditRecord::number),
            new Column("at", AuditRecord::at), new Column("caller", AuditRecord::caller),
            new Column("known", AuditRecord::known), new Column("role", AuditRecord::role),
            new Column("action", AuditRecord::action), new Column("outcome", AuditRecord::outcome),
            new Column("namespace", entry -> entry.target().get("namespace")),
            new Column("target", entry -> lines(new TreeMap<>(entry.target()).entrySet(), Object::toString)),
            new Column("reason", entry -> entry.target().get("reason")),
            new Column("what", entry -> lines(AuditRow.changes(entry), AuditRecordChange::what)),
            new Column("before", entry -> lines(AuditRow.changes(entry), AuditRecordChange::before)),
            new Column("after", entry -> lines(AuditRow.changes(entry), AuditRecordChange::after)),
            new Column("allowedBy", AuditRecord::allowedBy), new Column("address", AuditRecord::address),
            new Column("token", AuditRecord::token), new Column("member", AuditRecord::member),
            new Column("requestId", AuditRecord::requestId), new Column("revision", AuditRecord::revision),
            new Column("previousHash", AuditRecord::previousHash), new Column("hash", AuditRecord::hash));

    private final Moments moments;

    ExportController(Moments moments) {
        this.moments = moments;
    }

    private record Column(String name, Function<AuditRecord, @Nullable Object> value) {}

    @GetMapping("/console/audit/export")
    void export(@RequestParam Map<String, String> sent, Rights rights, Api api, HttpServletResponse response)
            throws IOException {
        rights.requireEverywhere(Permission.ADMINISTER);
        ApiCall call = AuditFilter.of(sent).call(moments).query("limit", READ_AT_ONCE);
        String name = "roster-audit-" + LocalDate.ofInstant(moments.now(), moments.zone()) + ".xlsx";
        Download.send(response, name, TextSheet.MEDIA_TYPE, out -> {
            Page<AuditRecord> page = api.list(call, AuditRecord.class);
            TextSheet sheet = new TextSheet(out);
            sheet.add(COLUMNS.stream().map(Column::name).toList());
            while (add(page.items(), sheet) && page.nextCursor() != null) {
                page = api.list(call.query("cursor", page.nextCursor()), AuditRecord.class);
            }
            sheet.finish();
        });
    }

    /** Returns whether all of them had room. */
    private static boolean add(List<AuditRecord> entries, TextSheet sheet) throws IOException {
        for (AuditRecord entry : entries) {
            if (sheet.rowsLeft() == 1) {
                sheet.add(List.of("The sheet is full. Entry " + entry.number() + " and older ones are left out."));
                return false;
            }
            sheet.add(COLUMNS.stream().map(column -> Objects.toString(column.value().apply(entry), "")).toList());
        }
        return true;
    }

    private static <T> String lines(Collection<T> things, Function<T, String> line) {
        return things.stream().map(line).collect(Collectors.joining("\n"));
    }
}
