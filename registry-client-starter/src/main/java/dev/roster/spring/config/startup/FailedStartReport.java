package dev.roster.spring.config.startup;

import dev.roster.api.config.BindingError;
import dev.roster.api.config.DeliveryReportRequest;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.spring.config.RosterConfigSource;
import dev.roster.spring.config.load.ImportedItems;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.commons.logging.LogFactory;

/**
 * Reports that the application could not start with the version of a gray release, which rolls that back. Other versions are not
 * blamed, because a start fails for many reasons.
 */
final class FailedStartReport {
    /** Without the exception's message, which may quote a secret. */
    private static final List<BindingError> ERRORS = List
            .of(new BindingError(null, "The application failed to start with this version. See its log"));

    private FailedStartReport() {}

    static void send(ImportedItems items) {
        try {
            items.reports().stream().filter(one -> one.current() > 1 && isGray(items.client(), one))
                    .collect(Collectors.groupingBy(one -> one.item().namespace(), Collectors.mapping(
                            one -> new ItemDeliveryRequest(one.item().name(), one.current(), 0L, ERRORS),
                            Collectors.toList())))
                    .forEach((namespace, failed) -> items.client().api()
                            .tell(ApiCall.put("/namespaces/{namespace}/config-reports/{client}", namespace,
                                    Objects.requireNonNull(items.identity().instance()))
                                    .body(new DeliveryReportRequest(items.application(), false, failed))));
        } catch (RuntimeException e) {
            LogFactory.getLog(FailedStartReport.class).debug("The failed start could not be reported", e);
        }
    }

    private static boolean isGray(RosterClient client, RosterConfigSource.Report report) {
        try {
            client.api().tell(ApiCall.get("/namespaces/{namespace}/configs/{item}/gray-releases/{version}",
                    report.item().namespace(), report.item().name(), report.current()));
            return true;
        } catch (RosterRejectedException e) {
            return false;
        }
    }
}
