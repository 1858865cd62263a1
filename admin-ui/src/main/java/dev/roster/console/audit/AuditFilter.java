package dev.roster.console.audit;

import dev.roster.client.ApiCall;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Moments;
import java.util.Map;

/** Which entries are wanted. {@code what} is one of {@link #SUBJECTS}, or what actions begin with. */
record AuditFilter(Address here) {

    private static final Map<String, String> SUBJECTS = Map.of(
            "configuration", "config.,secret.,flag.",
            "instances", "instance.,service.,host.,log-level.",
            "coordination", "lock.,election.,semaphore.,barrier.,queue.,counter.,session.",
            "keys", "key.",
            "access", "login,console-session.,user.,group.,grant.,token.,application.,namespace.",
            "cluster", "cluster.,member.,leases.,audit.");

    static AuditFilter of(Map<String, String> sent) {
        return new AuditFilter(
                new Address("/console/audit", Map.of()).withSent(sent, "target", "user", "namespace", "what",
                        "outcome", "when", "from", "to"));
    }

    ApiCall call(Moments moments) {
        Map<String, String> given = here.query();
        return ApiCall.get("/audit").query("target", given.get("target")).query("user", given.get("user"))
                .query("namespace", given.get("namespace")).query("outcome", given.get("outcome"))
                .query("action", SUBJECTS.getOrDefault(here.value("what"), given.get("what")))
                .query("from", moments.start(here)).query("to", moments.parse(given.get("to")).orElse(null));
    }
}
