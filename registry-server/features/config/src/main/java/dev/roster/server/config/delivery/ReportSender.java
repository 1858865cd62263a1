package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who has sent a report, and so what it may count for.
 *
 * @param home the namespace in which the user may register the service or application of the report; null if there is none
 * @param isApplication whether the user has the role of an application where the items are
 */
record ReportSender(String user, @Nullable NamespaceName home, boolean isApplication, boolean readsSecrets) {

    static ReportSender of(Caller caller, ClientReport report) {
        String name = report.service() == null ? report.application() : report.service();
        NamespaceName namespace = report.namespace();
        return new ReportSender(caller.name(),
                Stream.concat(Stream.of(namespace), caller.rights().granted().keySet().stream())
                        .filter(where -> name != null
                                && caller.may(Role.APPLICATION, AccessScope.of(AccessScope.Kind.SERVICES, where, name)))
                        .findFirst().orElse(null),
                caller.maySomewhere(Role.APPLICATION, namespace, null), caller.readsSecrets(namespace));
    }
}
