package dev.roster.system.console;

import dev.roster.api.coordination.CoordinationSession;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.Map;

/** What the programs of the {@link Company} hold and wait for. */
final class CompanyCoordination {

    private CompanyCoordination() {}

    static void claim(Caller caller) {
        for (String program : List.of("reports-1", "reports-2", "reports-3", "reports-0", "audit-0")) {
            String session = open(caller, program);
            caller.put("/locks/nightly-report/claims/" + program, Map.of("session", session));
            caller.put("/semaphores/bank-connections/claims/" + program,
                    Map.of("session", session, "limit", 20, "permits", 3));
        }
        for (int n = 0; n < 2; n++) {
            String program = "billing-batch-" + n;
            String session = open(caller, program);
            caller.put("/locks/invoice-run-de/claims/" + program, Map.of("session", session));
            caller.put("/elections/scheduler/claims/" + program,
                    Map.of("session", session, "value", "10.20.4.6" + n + ":8080"));
            caller.put("/barriers/end-of-day/arrivals/" + program, Map.of("session", session, "parties", 3));
        }
        String orders = open(caller, "orders-6");
        caller.put("/locks/schema-orders/claims/orders-6", Map.of("session", orders));
        caller.put("/locks/" + Company.LONG_NAME + "/claims/orders-6", Map.of("session", orders));
        caller.put("/counters/invoice-number", Map.of("value", 4_882_107));
        caller.put("/counters/export-runs", Map.of("value", 1_204));
        for (int n = 0; n < 23; n++) {
            caller.post("/queues/" + (n < 19 ? "mail-out" : "exports") + "/items",
                    Map.of("value", "order " + n, "capacity", 20));
        }
        caller.post("/queues/exports/take", Map.of("session", orders));
    }

    static void keepAlive(Caller caller) {
        for (CoordinationSession session : caller.list("/sessions", CoordinationSession.class)) {
            caller.client().api().tell(
                    ApiCall.put("/namespaces/{namespace}/sessions/{session}/keep-alive", session.namespace(),
                            session.id()));
        }
    }

    private static String open(Caller caller, String program) {
        return caller.post("/sessions", Map.of("ttl", "PT1H", "name", program), CoordinationSession.class).id();
    }
}
