package dev.roster.server.api.config;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.LabelCount;
import dev.roster.server.api.wire.AdoptionRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.AdoptionPage;
import dev.roster.server.config.delivery.AdoptionQuery;
import dev.roster.server.config.delivery.ItemAdoption.Status;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Batchable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports which versions clients use: for all items of a namespace, and per client for one item. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class AdoptionController {
    private final ItemAdoptions adoptions;
    private final dev.roster.server.config.delivery.ItemClients clients;
    private final ReadFence fence;

    AdoptionController(ItemAdoptions adoptions, dev.roster.server.config.delivery.ItemClients clients,
            ReadFence fence) {
        this.adoptions = adoptions;
        this.clients = clients;
        this.fence = fence;
    }

    @GetMapping("/config-adoption")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<AdoptionOverview> list(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") String contains,
            @RequestParam(name = "label", required = false) @Nullable List<String> labels,
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(defaultValue = "need") String order, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "100") int limit, ReadOptions options) {
        AdoptionQuery query = new AdoptionQuery(contains, ClientParameters.labels("label", labels),
                status == null ? null : choice("status", status, Status.class),
                choice("order", order, AdoptionQuery.Order.class), offset, limit);
        NamespaceName where = new NamespaceName(namespace);
        fence.await(options.linearizable(), options.minRevision());
        AdoptionPage page = adoptions.list(caller, where, query);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(page.revision())).body(overview(page));
    }

    @GetMapping("/configs/{item}/clients")
    @RequiresRole(Role.READER)
    @Batchable
    @Heavy
    ResponseEntity<ItemClients> clients(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestParam(defaultValue = "") String contains, @RequestParam(required = false) @Nullable Long version,
            @RequestParam(defaultValue = "100") int limit, ReadOptions options) {
        ItemKey key = ConfigController.key(namespace, item);
        fence.await(options.linearizable(), options.minRevision());
        dev.roster.server.config.delivery.ItemClients.Named found = clients.list(caller, key, contains, version, limit);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(found.revision()))
                .body(new ItemClients(key.namespace().value(), key.name().value(), found.version(), found.clients(),
                        found.named().stream()
                                .map(one -> AdoptionRecords.client(one, found.profiles().get(one.key()))).toList(),
                        found.complete()));
    }

    private static <E extends Enum<E>> E choice(String parameter, String text, Class<E> type) {
        List<E> choices = Arrays.asList(type.getEnumConstants());
        return choices.stream().filter(one -> label(one).equals(text)).findFirst()
                .orElseThrow(() -> ProblemException.invalidArgument(parameter, text,
                        String.join(", ", choices.stream().map(AdoptionController::label).toList())));
    }

    private static String label(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    private static AdoptionOverview overview(AdoptionPage page) {
        return new AdoptionOverview(page.revision(), page.items().stream().map(AdoptionRecords::summary).toList(),
                page.count(Status.FAILED), page.count(Status.CHANGING), page.count(Status.APPLIED),
                page.count(Status.UNUSED),
                page.labels().stream().map(label -> new LabelCount(label.key(), label.value(), label.items())).toList(),
                page.complete());
    }
}
