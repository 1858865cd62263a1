package dev.roster.console.table;

import dev.roster.api.Problem;
import dev.roster.api.Problem.Violation;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ItemProperties;
import dev.roster.api.config.ItemProperty;
import dev.roster.api.config.PropertyEditRequest;
import dev.roster.api.config.PropertyEditsRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Slice;
import dev.roster.console.stores.References;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.servlet.ModelAndView;

/** Builds the table's page for one request. Whatever the server responds, the page keeps all unpublished work. */
final class TablePage {
    static final String ITEM = "/namespaces/{namespace}/configs/{item}";

    private static final String NOT_EDITABLE = "property-not-editable";

    private final ModelAndView page = new ModelAndView("console/table/table");
    private final Api api;
    private final String namespace;
    private final String item;
    private final String filter;
    private final int offset;
    private WorkingCopy copy;
    private @Nullable ItemProperties table;
    private boolean failed;

    TablePage(Api api, String namespace, String item, WorkingCopy copy, String filter, int offset) {
        this.api = api;
        this.namespace = namespace;
        this.item = item;
        this.copy = copy;
        this.filter = filter;
        this.offset = offset;
    }

    /** Applies edits and returns whether the server accepted them. */
    boolean apply(List<PropertyEditRequest> edits) {
        try {
            table = fetch(edits);
            copy = copy.with(Objects.requireNonNull(table.content()));
            return true;
        } catch (GatewayException e) {
            explain(e);
            return false;
        }
    }

    /** Shows a flaw of the open row that the console found itself. */
    void reject(String key) {
        failed = true;
        page.addObject("flaw", key).setStatus(HttpStatus.BAD_REQUEST);
    }

    /**
     * Returns the page.
     *
     * @param opened the key of a row to open instead of {@code row}; empty for none
     * @param focused the key of the row that gets the focus if none is open
     */
    ModelAndView show(RowForm row, String opened, String focused) {
        if (table == null) {
            try {
                table = fetch(List.of());
            } catch (GatewayException e) {
                boolean unreadable = e instanceof RefusedException refused && refused.is(NOT_EDITABLE);
                if (!copy.edited() && !row.open() && !unreadable) {
                    throw e;
                }
                explain(e);
                if (unreadable && !copy.edited() && !row.open()) {
                    page.setStatus(HttpStatus.OK);
                }
            }
        }
        RowForm shown = row;
        if (table != null) {
            copy = copy.at(table.version(), table.format());
            shown = opened.equals("new")
                    ? RowForm.adding(table.format() == ConfigFormat.JSON)
                    : table.properties().stream().filter(one -> key(one).equals(opened)).findFirst()
                            .map(RowForm::editing).orElse(row);
            page.addObject("references", References.of(api, namespace, item,
                    table.properties().stream().flatMap(one -> Stream.ofNullable(one.value()))));
            page.addObject("table", table).addObject("slice",
                    new Slice<>(table.properties(), table.offset(), table.matching()));
        }
        boolean inTable = table != null && table.properties().stream().anyMatch(shown::edits);
        boolean visible = table != null && table.properties().stream().anyMatch(one -> key(one).equals(focused));
        return page.addObject("name", item).addObject("copy", copy).addObject("q", filter).addObject("row", shown)
                .addObject("above", shown.open() && !inTable).addObject("failed", failed)
                .addObject("focused", shown.open() || failed || focused.isEmpty() ? "" : visible ? focused : "review");
    }

    private static String key(ItemProperty property) {
        return property.document() + ":" + property.name();
    }

    private ItemProperties fetch(List<PropertyEditRequest> edits) {
        ApiCall call = copy.edited() || !edits.isEmpty()
                ? ApiCall.post(ITEM + "/property-edits", namespace, item)
                        .body(new PropertyEditsRequest(copy.format(), copy.content(), edits))
                : ApiCall.get(ITEM + "/properties", namespace, item);
        call = call.query("q", filter).query("offset", offset).query("limit", Slice.ROWS);
        return api.ask(copy.base() > 0 ? call.query("version", copy.base()) : call, ItemProperties.class);
    }

    /** The first failure of a request is the one that is shown. */
    private void explain(GatewayException e) {
        if (e instanceof RefusedException refused && refused.status() == HttpStatus.UNAUTHORIZED.value()) {
            throw refused;
        }
        if (failed) {
            return;
        }
        failed = true;
        if (!(e instanceof RefusedException refused)) {
            page.addObject("flaw", "table.flaw.unreachable").setStatus(HttpStatus.SERVICE_UNAVAILABLE);
            return;
        }
        Problem problem = refused.problem();
        page.setStatus(HttpStatusCode.valueOf(problem.status()));
        if (refused.is(NOT_EDITABLE)) {
            page.addObject("flaw", "table.rejected." + values(problem, "reason")).addObject("others",
                    values(problem, "property"));
        } else if (problem.violations().stream().anyMatch(violation -> violation.field().equals("name"))) {
            page.addObject("flaw", "table.flaw.name");
        } else {
            page.addObject("problem", problem);
        }
    }

    private static String values(Problem problem, String field) {
        return problem.violations().stream().filter(violation -> violation.field().equals(field)).map(Violation::value)
                .collect(Collectors.joining(", "));
    }
}
