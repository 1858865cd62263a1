package dev.roster.server.api.registry;

import static dev.roster.api.registry.FailingIndicator.MAX_NAME_CHARACTERS;

import dev.roster.api.registry.ComponentHealth;
import dev.roster.api.registry.HealthTree;
import dev.roster.api.registry.InstanceImports;
import dev.roster.api.registry.InstanceLookups;
import dev.roster.api.registry.InstanceReport;
import dev.roster.api.registry.InstanceReportRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.SelfReport;
import dev.roster.server.registry.SelfReport.Component;
import dev.roster.server.registry.SelfReport.Health;
import dev.roster.server.registry.SelfReport.Imports;
import dev.roster.server.registry.SelfReport.Item;
import dev.roster.server.registry.SelfReport.Lookups;
import dev.roster.server.registry.SelfReports;
import dev.roster.server.registry.name.ServiceName;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks and converts the reports of instances. */
final class InstanceReportRecords {
    private static final int MAX_OMITTED = 1_000_000;
    private static final String NAME = "1 to 128 letters, digits, dots, hyphens and underscores";

    private InstanceReportRecords() {}

    static SelfReport read(InstanceReportRequest request) {
        HealthTree health = request.health();
        InstanceLookups lookups = request.lookups();
        InstanceImports imports = request.imports();
        return new SelfReport(health == null ? null : read(health), lookups == null ? null : read(lookups),
                imports == null ? null : read(imports));
    }

    /** Masks again, since not every caller is the starter. */
    private static Health read(HealthTree sent) {
        checkSize("health.components", sent.components(), HealthTree.MAX_COMPONENTS);
        InvalidArgumentException.checkRange("health.omitted", sent.omitted(), 0, MAX_OMITTED);
        checkText("health.status", sent.status(), HealthTree.MAX_STATUS_CHARACTERS);
        if (sent.group() != null) {
            checkText("health.group", sent.group(), MAX_NAME_CHARACTERS);
        }
        for (ComponentHealth component : sent.components()) {
            checkText("health.components.path", component.path(), MAX_NAME_CHARACTERS);
            checkText("health.components.status", component.status(), HealthTree.MAX_STATUS_CHARACTERS);
        }
        HealthTree tree = sent.masked();
        return new Health(tree.status(), tree.group(), tree.components().stream()
                .map(one -> new Component(one.path(), one.status(), one.reason(), one.ignored())).toList(),
                tree.omitted());
    }

    private static Lookups read(InstanceLookups sent) {
        checkSize("lookups.services", sent.services(), InstanceLookups.MAX_SERVICES);
        InvalidArgumentException.checkRange("lookups.omitted", sent.omitted(), 0, MAX_OMITTED);
        return new Lookups(sent.services().stream()
                .map(name -> parse("lookups.services", name, NAME, ServiceName::new)).distinct().sorted().toList(),
                sent.omitted());
    }

    private static Imports read(InstanceImports sent) {
        checkSize("imports.items", sent.items(), InstanceImports.MAX_ITEMS);
        InvalidArgumentException.checkRange("imports.omitted", sent.omitted(), 0, MAX_OMITTED);
        return new Imports(
                parse("imports.client", sent.client(), "the name under which the instance reports on configuration",
                        ClientName::new).value(),
                sent.items().stream().distinct().map(item -> parse("imports.items", item,
                        "namespace/name, such as default/orders", InstanceReportRecords::item)).toList(),
                sent.omitted());
    }

    private static Item item(String text) {
        int slash = text.indexOf('/');
        return new Item(new NamespaceName(text.substring(0, Math.max(0, slash))),
                new ItemName(text.substring(slash + 1)).value());
    }

    /** Names the field of the request, where the parser would name a part of the path. */
    private static <T> T parse(String field, @Nullable String text, String expected, Function<String, T> parser) {
        try {
            return parser.apply(text == null ? "" : text);
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument(field, text, expected);
        }
    }

    private static void checkSize(String field, List<?> entries, int most) {
        if (entries.size() > most) {
            throw ProblemException.invalidArgument(field, entries.size() + " entries",
                    "at most " + most + "; count the others in 'omitted'");
        }
    }

    private static void checkText(String field, @Nullable String text, int most) {
        if (text == null || text.isBlank() || text.length() > most) {
            throw ProblemException.invalidArgument(field, text, "1 to " + most + " characters, not blank");
        }
    }

    static InstanceReport write(SelfReports.Shown shown) {
        Health health = shown.report().health();
        Lookups lookups = shown.report().lookups();
        Imports imports = shown.report().imports();
        return new InstanceReport(shown.changedAt(), health == null ? null : write(health),
                lookups == null ? null : write(lookups), imports == null ? null : write(imports));
    }

    private static HealthTree write(Health health) {
        return new HealthTree(health.status(), health.group(), health.components().stream()
                .map(one -> new ComponentHealth(one.path(), one.status(), one.reason(), one.ignored())).toList(),
                health.omitted());
    }

    private static InstanceLookups write(Lookups lookups) {
        return new InstanceLookups(lookups.services().stream().map(ServiceName::value).toList(), lookups.omitted());
    }

    private static InstanceImports write(Imports imports) {
        return new InstanceImports(imports.client(),
                imports.items().stream().map(item -> item.namespace() + "/" + item.name()).toList(), imports.omitted());
    }
}
