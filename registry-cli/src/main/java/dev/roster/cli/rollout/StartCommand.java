package dev.roster.cli.rollout;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.PublishedDraft;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.config.BaseOptions;
import dev.roster.cli.config.CheckOption;
import dev.roster.cli.config.Document;
import dev.roster.cli.config.DocumentOptions;
import dev.roster.cli.config.EarlierRuns;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.PublishOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.internal.routing.RoutingDocument;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.RoutingRules;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a gray release, or publishes the plan of a canary. */
@Command(name = "start", description = "Starts a gray release of a file or an approved change set, or with --version a canary of a service.", footer = "%nExample: bin/roster rollout start orders.yaml --steps=10,50 --interval=2m")
final class StartCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "FILE|ITEM|SERVICE", description = "A document; the item with --change; the service with --version.")
    private String target = "";

    @Option(names = "--change", paramLabel = "ID", description = "The change set that has the item's draft.")
    private @Nullable Long changeSet;

    @Option(names = "--version", paramLabel = "VERSION", description = "The new version of the service.")
    private @Nullable String version;

    @Option(names = "--baseline", paramLabel = "VERSION", description = "Its old version. Default: all others.")
    private @Nullable String baseline;

    @Option(names = "--steps", paramLabel = "PERCENT", split = ",", description = "The share of each step. Default: those of the last canary, or 5,25,50.")
    private @Nullable List<Integer> steps;

    @Option(names = "--interval", paramLabel = "DURATION", description = "How long a step lasts at least. Default: that of the last canary, or 5m.")
    private @Nullable Duration interval;

    @Mixin
    private final DocumentOptions documents = new DocumentOptions();

    @Mixin
    private final BaseOptions base = new BaseOptions();

    @Mixin
    private final CheckOption check = new CheckOption();

    @Mixin
    private final PublishOptions publishing = new PublishOptions();

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    @Override
    protected Result run(NamespaceApi api) throws IOException, InterruptedException, Refused {
        if (version == null ? baseline != null || publishing.emergency() != null : changeSet != null) {
            throw new Refused(ExitCode.USAGE,
                    "--baseline and --emergency are for a canary, which needs --version; --change is for a gray release.");
        }
        if (version != null) {
            return startCanary(api, version);
        }
        if (changeSet != null) {
            return startChangeSet(api, changeSet);
        }
        Document document = documents.read(api, target);
        if (document.current() == null || document.text().isBlank()) {
            throw new Refused("A gray release needs a new text for an existing item. " + target
                    + " is empty, or " + document.item() + " does not exist.");
        }
        Optional<Published.Version> present = document.present(api);
        if (present.isPresent()) {
            Published earlier = Published.of(present.get());
            Document.remember(api, List.of(document), earlier);
            return waiting.report(api, earlier);
        }
        Optional<Published.Version> withdrawn = check.isSkipped()
                ? Optional.empty()
                : EarlierRuns.withdrawn(api, document, base.isForced());
        if (withdrawn.isPresent()) {
            return waiting.reportEarlier(api, EarlierRuns.announce(api, document, withdrawn.get()));
        }
        base.check(api, document);
        check.requireNoError(api, List.of(document));
        Published published = publishing.publish(api,
                () -> startGray(api, document.item(), document.version(), document.format(), document.text()),
                () -> List.of(
                        publishing.change(document.item(), document.version(), document.format(), document.text())),
                true);
        Document.remember(api, List.of(document), published);
        documents.noteFiles(api, List.of(document));
        if (published.changeSet() != null) {
            api.terminal().err().println("roster: Once it is approved, give the steps to '"
                    + api.here("rollout start " + document.item() + " --change=" + published.changeSet()) + "'.");
        }
        return waiting.report(api, published);
    }

    private Result startChangeSet(NamespaceApi api, long id) throws InterruptedException {
        ChangeSet set = api.ask(api.get("/change-sets/{id}", id), ChangeSet.class);
        PublishedDraft earlier = set.published().stream().filter(one -> one.name().equals(target))
                .max(Comparator.comparingLong(PublishedDraft::version)).orElse(null);
        if (earlier == null || (set.status() != ChangeSet.Status.PUBLISHED
                && set.drafts().stream().anyMatch(one -> one.name().equals(target)))) {
            return waiting.report(api,
                    startGray(api, target, api.ask(api.item(target), ConfigItem.class).version(), null, null));
        }
        api.terminal().err().println("roster: The draft of change set " + id + " was released earlier.");
        return waiting.reportEarlier(api, Published.of(Published.Version.find(api, target, earlier.version())));
    }

    private Published startGray(NamespaceApi api, String item, long current, @Nullable ConfigFormat format,
            @Nullable String text) {
        List<GrayStep> plan = Objects.requireNonNullElse(steps, List.of(5, 25, 50)).stream()
                .map(percent -> new GrayStep(null, null, null, percent, interval)).toList();
        GrayRelease release = api.ask(
                api.post("/configs/{item}/gray-releases", item).replacing(current).body(new GrayReleaseRequest(
                        changeSet, format, text, publishing.comment(), plan, null, null, null, null)),
                GrayRelease.class);
        Optional.ofNullable(release.warnings()).stream().flatMap(List::stream)
                .forEach(one -> api.terminal().err().println("warning: " + one.message()));
        return Published.of(new Published.Version(item, release.version(), Published.Status.STAGED));
    }

    private Result startCanary(NamespaceApi api, String candidate) throws InterruptedException, Refused {
        ServiceInstances service = api.find(api.get("/services/{service}/report", target), ServiceInstances.class)
                .orElse(null);
        if (service == null) {
            api.terminal().err()
                    .println("warning: There is no service " + target + " in namespace " + api.namespace() + " yet.");
        } else if (KnownVersions.of(service).rejected()
                .contains(candidate)) {
            throw new Refused(ExitCode.NOT_APPLIED, "Version " + candidate + " of " + target
                    + " was rolled back. Deploy another version, or restart its canary in the console.");
        }
        String item = RoutingRules.itemName(target);
        ConfigItem current = api.find(api.item(item), ConfigItem.class).orElse(null);
        String text;
        try {
            text = RoutingDocument
                    .of(current == null ? ConfigFormat.YAML : current.format(),
                            current == null ? "" : current.content())
                    .flatMap(rules -> rules.withCanary(plan(rules, candidate)))
                    .orElseThrow(() -> new Refused("The plan cannot be written into " + item
                            + " without changing its other lines. Use 'config edit " + item + "'."));
        } catch (IllegalArgumentException e) {
            throw new Refused("The plan is not valid: " + e.getMessage() + ".");
        }
        Published published = current == null
                ? publishing.publish(api, List.of(publishing.change(item, 0, ConfigFormat.YAML, text)))
                : publishing.replace(api, current, text);
        return waiting.isWanted() && published.changeSet() == null
                ? RolloutCommand.awaitCanary(api, waiting, target, candidate)
                : waiting.report(api, published);
    }

    /** Keeps the limits of the last plan. */
    private Map<String, Object> plan(RoutingDocument rules, String candidate) {
        Map<String, Object> plan = new LinkedHashMap<>();
        if (rules.fields().get("canary") instanceof Map<?, ?> last) {
            last.forEach((name, value) -> plan.put(name.toString(), value));
        }
        plan.put("version", candidate);
        plan.compute("baseline", (name, old) -> baseline);
        Optional.ofNullable(steps).ifPresent(given -> plan.put("steps", given));
        Optional.ofNullable(interval).ifPresent(given -> plan.put("interval", given.toSeconds() + "s"));
        return plan;
    }
}
